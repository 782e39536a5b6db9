// Applies and validates dynamic broker configuration (KIP-226). One change can at most double or
// halve a thread pool.
// Source: DynamicBrokerConfig, DynamicThreadPool, DataPlaneAcceptor.validateReconfiguration,
// LogCleaner.validateReconfiguration.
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

// Overrides server.properties with the cluster-wide and then the per-broker dynamic values. Kafka
// also stores keys that a running broker does not apply.
ConfigMap with_dynamic(KafkaVersion version, ConfigMap server, ConfigMap const& cluster_wide,
                       ConfigMap const& per_broker);

// Kafka's error message for a rejected change, or an empty string. `current` and `proposed` are the
// broker's full configurations before and after the change, including dynamic values.
std::string reconfiguration_error(KafkaVersion version, ConfigMap const& current,
                                  ConfigMap const& proposed);

}  // namespace odradek::kafka
