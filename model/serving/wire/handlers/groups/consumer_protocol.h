// Converts between the bytes and the typed view of a classic member's subscription and assignment,
// so that simulated and external members can share a group. Source: ConsumerProtocol,
// StickyAssignor, CooperativeStickyAssignor.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka::serving::groups {

// These accept any bytes, and keep them.
ConsumerSubscription decode_subscription(MetadataImage const& image, std::string_view protocol_type,
                                         std::string_view protocol, std::string const& bytes);
MemberAssignment decode_assignment(MetadataImage const& image, std::string_view protocol_type,
                                   std::string const& member_id, std::string const& bytes);

// These return the original bytes if there are any.
std::string encode_subscription(MetadataImage const& image, std::string_view protocol,
                                ConsumerSubscription subscription);
std::string encode_assignment(MetadataImage const& image, std::vector<TopicPartition> partitions,
                              OriginalBytes const& original);

}  // namespace odradek::kafka::serving::groups
