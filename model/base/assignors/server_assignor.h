// Who of a consumer group reads what, as the group's coordinator decides it (KIP-848): pure
// functions from the members, what they subscribe to and what each was to have before. Source:
// org.apache.kafka.coordinator.group.assignor.{UniformAssignor, RangeAssignor,
// UniformHomogeneousAssignmentBuilder, UniformHeterogeneousAssignmentBuilder}.
//
// uniform | everybody has as many partitions as the others, or one more; what may stay, stays
// range   | the partitions of each topic in one piece a member; topics of equal size alike
//
// Where Java walks a hash map, these walk members by id and topics in the order of their creation.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/assignors/assignor.h"
#include "model/base/protocol/types.h"

namespace odradek::kafka {

struct ServerAssignorTopic {
    TopicId id;
    std::int32_t partitions{0};
};

struct ServerAssignorMember {
    std::string id;
    std::string instance{};                  // Empty: a dynamic member.
    std::vector<TopicId> topics{};           // Ascending; each is one of the input's.
    std::vector<TopicPartition> assigned{};  // In the assignment before; ascending.
};

struct ServerAssignorInput {
    std::vector<ServerAssignorTopic> topics;    // Ascending.
    std::vector<ServerAssignorMember> members;  // Ascending by id.
    bool alike{true};                           // All subscribe to the same topics.
    // KAFKA-18688: whoever has one partition more keeps it. Without, the first members have.
    bool balanced_stays{true};
};

enum class ServerAssignor : std::uint8_t { uniform, range };
std::string_view name_of(ServerAssignor assignor);
std::optional<ServerAssignor> server_assignor_of(std::string_view name);

// By member of the input, each list ascending.
Assignment assign(ServerAssignor assignor, ServerAssignorInput const& input);

// The parts of uniform: for members that subscribe alike, and for others.
Assignment assign_uniform_alike(ServerAssignorInput const& input);
Assignment assign_uniform_unlike(ServerAssignorInput const& input);

}  // namespace odradek::kafka
