// The features, configurations and topics that groups read from the cluster's metadata.
#pragma once

#include <optional>
#include <string>

#include "model/base/config/server_config.h"
#include "model/kafka/coordinator/coordinator_context.h"
#include "model/kafka/coordinator/legacy_coordinator.h"
#include "model/kafka/group/consumer_group.h"

namespace odradek::kafka {

// Whether the consumer protocol of KIP-848 is enabled.
bool has_consumer_protocol(KafkaVersion version, BrokerConfig const& config,
                           MetadataImage const& image);
bool has_share_groups(KafkaVersion version, BrokerConfig const& config, MetadataImage const& image);

// The configuration of a KIP-848 group: its own overrides, and otherwise the broker's defaults.
GroupConfig group_config(CoordinatorContext const& at, std::string const& group);

// The topic's current metadata, or nullopt if it does not exist.
std::optional<SubscribedTopic> subscribed_topic(CoordinatorContext const& at,
                                                std::string const& name);

}  // namespace odradek::kafka
