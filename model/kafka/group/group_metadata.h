// What matters for groups in the cluster's metadata.
#pragma once

#include <optional>
#include <string>

#include "model/base/config/server_config.h"
#include "model/kafka/coordinator/coordinator_context.h"
#include "model/kafka/group/consumer_group.h"

namespace odradek::kafka {

// May members speak the protocol of KIP-848?
bool has_consumer_protocol(KafkaVersion version, BrokerConfig const& config,
                           MetadataImage const& image);
bool has_share_groups(KafkaVersion version, BrokerConfig const& config, MetadataImage const& image);
// Whether Kafka would run kafka.coordinator.group.GroupCoordinator, which 4.0 removed.
inline bool has_legacy_coordinator(KafkaVersion version, BrokerConfig const& config)
{
    return version < KafkaVersion{4, 0} && !config.group_consumer_protocol;
}

// What was set for that group of KIP-848 alone, and for the rest what the broker says of all.
GroupConfig group_config(CoordinatorContext const& at, std::string const& group);

// A topic as a group sees it now; nothing: there is none.
std::optional<SubscribedTopic> subscribed_topic(CoordinatorContext const& at,
                                                std::string const& name);

}  // namespace odradek::kafka
