// An item is one input or output of a flow (see flow_checker.h): a record, a printed line, an HTTP
// call or a database row.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/check/history.h"
#include "model/scenario/sections/application.h"

namespace odradek::kafka::serving {

struct FlowItem {
    enum class State : std::uint8_t {
        unreplicated,
        in_transaction,
        committed,  // Also every line, row and successful call. Retention does not change it.
        aborted,
        lost,  // The current leader does not have it, or the call has failed.
    };

    FlowEndpoint::Kind kind{};
    std::string id;  // Empty if it could not be read.
    std::optional<std::string> key;
    check::Moment written;
    std::uint32_t client{0};  // The index of its process.
    std::string sample{};     // Printable: a line, a call's outcome, or a record without an ID.
    TopicPartition partition{metadata_topic};
    Offset offset{no_offset};
    State state{State::lost};
    bool is_tombstone{false};  // Only set if the ID is in the value.
    // These four describe a record with a schema.
    std::string decoded{};  // Its key and value, printable.
    std::string decoding_problem{};
    bool is_invalid{false};  // It contradicts a declared schema.
    // The flow's filter excludes it. It is kept, without an ID, only because it is invalid.
    bool fails_filter{false};
    bool was_fetched{false};  // By a program.
    bool was_compacted{false};
    // When the last stable offset first passed it.
    sim::Instant readable_at{sim::Instant::never()};
    sim::Instant removed_at{sim::Instant::never()};  // When any replica deleted or compacted it.

    bool is_record() const { return kind == FlowEndpoint::Kind::record; }
    bool is_line() const { return kind == FlowEndpoint::Kind::line; }
    bool is_call() const { return kind == FlowEndpoint::Kind::call; }
    bool is_row() const { return kind == FlowEndpoint::Kind::row; }
    bool is_committed() const { return state == State::committed; }
    // True if a correct consumer may have processed it, even if Kafka has lost it since.
    bool permits_output() const
    {
        return is_committed() || readable_at != sim::Instant::never() ||
               (was_fetched && (state == State::lost || state == State::unreplicated));
    }
};

}  // namespace odradek::kafka::serving
