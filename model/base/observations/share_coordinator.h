// Observations of the coordinators of share groups (KIP-932).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/share_state.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// A record of __share_group_state is committed, or a new share coordinator has loaded a key. A new
// coordinator may report a record again, with the same `record_offset`. If a coordinator fails
// before it reports a committed record, that record appears only in the successor's `loaded` state.
struct ShareStateStored {
    enum class Kind : std::uint8_t {
        initialized,
        read,  // The read changed the leader epoch.
        written,
        deleted,
        snapshot,  // A periodic snapshot, which must not change the state.
        loaded,    // The state at the log's end, which may not be committed yet.
    };

    BrokerId broker;
    Kind kind{Kind::written};
    std::string group;
    TopicPartition partition;
    Epoch request_leader_epoch{no_epoch};  // -1 if the request has none.
    std::int32_t request_state_epoch{-1};
    ShareState state;  // After the record.
    Epoch coordinator_epoch{no_epoch};
    Offset record_offset{no_offset};   // For `loaded`, the key's last record.
    Offset initialized_at{no_offset};  // The record of the key's latest initialization.
};
DESCRIBE(ShareStateStored, broker, kind, group, partition, request_leader_epoch,
         request_state_epoch, state, coordinator_epoch, record_offset, initialized_at)

// A decision of the group coordinator about a share group.
struct ShareGroupEvent {
    enum class Kind : std::uint8_t {
        joined,
        left,
        expired,
        assigned,  // `partitions` is the member's whole assignment.
        // The next two are reported when the request to the share coordinator is issued.
        initializing,  // For a heartbeat.
        resetting,     // For an operator.
        deleting,      // For an operator.
        initialized,   // The partitions can now be assigned.
    };

    BrokerId broker;
    Kind kind{Kind::joined};
    std::string group;
    std::string member{};
    std::int32_t epoch{0};  // The group epoch; the state epoch for `initializing` and `resetting`.
    std::vector<TopicPartition> partitions{};
    std::vector<Offset> starts{};  // For `initializing` and `resetting`: one per partition.
};
DESCRIBE(ShareGroupEvent, broker, kind, group, member, epoch, partitions, starts)

}  // namespace odradek::kafka
