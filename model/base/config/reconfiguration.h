// What a broker is told while it runs (KIP-226), and what it says to it: Kafka lets nobody have
// more than twice as many threads at once, or less than half. Source: DynamicBrokerConfig,
// DynamicThreadPool, DataPlaneAcceptor.validateReconfiguration, LogCleaner.validateReconfiguration.
#pragma once

#include <array>
#include <string>

#include "model/base/config/config_map.h"
#include "model/base/versions/version.h"

namespace odradek::kafka {

// Only BrokerConfigHandler applies these quotas, so Kafka ignores them in server.properties.
inline constexpr std::array dynamic_only_keys{"leader.replication.throttled.rate",
                                              "follower.replication.throttled.rate",
                                              "replica.alter.log.dirs.io.max.bytes.per.second"};
ConfigMap without_dynamic_only(ConfigMap server);

// server.properties with what was altered since: of all brokers, then of this one. Kafka writes
// down more than a broker takes up while it runs.
ConfigMap with_dynamic(KafkaVersion version, ConfigMap server, ConfigMap const& of_all,
                       ConfigMap const& own);

// Both are all that the broker is told, dynamic configurations included. Kafka's words, as its
// tools show them; empty: it agrees.
std::string objection_to_change(KafkaVersion version, ConfigMap const& now, ConfigMap const& then);

}  // namespace odradek::kafka
