// The five RPCs of the share coordinator (API keys 83 to 87; KIP-932), which have the same shape.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/share_state.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// operation    | the request uses   | the response has
// initialize   | state epoch, start | only errors
// read         | leader epoch       | the stored state
// write        | the whole state    | only errors
// remove       | nothing            | only errors
// read_summary | nothing            | the stored state without batches
enum class ShareStateOperation : std::uint8_t { initialize, read, write, remove, read_summary };

constexpr char const* to_string(ShareStateOperation operation)
{
    constexpr std::array names{"InitializeShareGroupState", "ReadShareGroupState",
                               "WriteShareGroupState", "DeleteShareGroupState",
                               "ReadShareGroupStateSummary"};
    return names[static_cast<std::size_t>(operation)];
}

struct ShareStatePartition {
    TopicPartition partition;
    ShareState state{};
    Error error{Error::none};  // Only in responses.

    bool operator==(ShareStatePartition const&) const = default;
};
DESCRIBE(ShareStatePartition, partition, state, error)

struct ShareStateResponse {
    ShareStateOperation operation{ShareStateOperation::read};
    std::vector<ShareStatePartition> partitions;  // One per entry of the request, in its order.

    bool operator==(ShareStateResponse const&) const = default;
};
DESCRIBE(ShareStateResponse, operation, partitions)

struct ShareStateRequest {
    using Response = ShareStateResponse;

    ShareStateOperation operation{ShareStateOperation::read};
    std::string group;
    std::vector<ShareStatePartition> partitions;

    bool operator==(ShareStateRequest const&) const = default;
};
DESCRIBE(ShareStateRequest, operation, group, partitions)

}  // namespace odradek::kafka
