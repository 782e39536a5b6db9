// The typed description of a violation. Code decides by these values, never by the message.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/base/protocol/types.h"

namespace odradek::kafka::check {

// The parties to a violation, beside its partition. A checker sets those that it knows.
struct Subject {
    std::string group{};     // A consumer group or share group.
    std::string workload{};  // Also a flow, or the name of another account.
    std::optional<std::uint32_t> client{};
    std::optional<BrokerId> broker{};
    std::optional<Offset> offset{};
    ProducerId producer{no_producer};  // Of the batch or transaction.

    // The cases of one owner in one partition are summed up as one violation.
    bool has_owner_of(Subject const& other) const
    {
        return group == other.group && workload == other.workload;
    }
};

// Distinguishes the ways in which one invariant can fail.
enum class ViolationReason : std::uint8_t {
    unspecified,
    // -- An acknowledged record cannot be read.
    above_high_watermark,
    remote_segment_not_found,
    // -- A group did not process a record, or processed an aborted one.
    retention,
    offset_reset,
    commit_expired,
    commit_lost,
    at_most_once,
    read_uncommitted,
    // -- Remote storage keeps the segment that starts at `Subject::offset`.
    uploaded_after_deletion,
    remote_log_abandoned,
    deletion_unfinished,
    // -- Another tiered storage invariant fails.
    discarded_record_served,
    offset_out_of_range,
    lookup_shadowed,
    log_start_raised,
    log_start_stale,
};

}  // namespace odradek::kafka::check
