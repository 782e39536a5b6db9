// What can be wrong with a history, by the rules and in the names of Jepsen's checker for Kafka
// (jepsen.tests.kafka), and of Elle for cycles of dependencies. Pure: the same history and options
// give the same anomalies, in the same order.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "model/check/history/operations.h"

namespace odradek::kafka::history {

// Worst first.
enum class Kind : std::uint8_t {
    lost_write,
    aborted_read,  // G1a
    phantom_read,
    precommitted_read,
    inconsistent_offsets,
    duplicate,
    unseen,
    int_nonmonotonic_send,
    nonmonotonic_send,
    int_nonmonotonic_poll,
    int_poll_skip,
    nonmonotonic_poll,
    poll_skip,
    int_send_skip,
    g1c,
    g1c_process,
    g1c_realtime,
    g0,
    g0_process,
    g0_realtime,
    empty_transaction_graph,
};
inline constexpr std::size_t kind_count = 21;

// "lost-write"
char const* to_string(Kind kind);
// One sentence: what it means that a history has one.
char const* meaning(Kind kind);

// What was expected of the clients of a history.
struct Expected {
    // They subscribed: a group gives partitions to others and takes them back, so that polls may
    // skip and repeat from one operation to the next.
    bool subscribe{false};
    // Writes that follow each other in a log are dependencies. Then cycles mean nothing: Kafka lets
    // the writes of transactions interleave.
    bool ww_deps{false};
};
bool is_allowed(Kind kind, Expected const& expected);

// Two messages at one offset.
struct InconsistentOffset {
    KeyId key;
    Offset offset;
    std::int32_t index{0};
    std::vector<MessageId> values;
};
// One message at several offsets.
struct Duplicate {
    MessageId message;
    std::vector<Offset> offsets;
};
// Also phantom reads (no writer), precommitted reads (both are the same) and unseen messages (no
// reader).
struct MessageFault {
    MessageId message;
    OperationId writer{no_operation};
    OperationId reader{no_operation};
};
struct LostWrite {
    MessageId message;
    std::int32_t index{0};
    std::int32_t max_read_index{0};  // Somebody has read this far,
    OperationId writer{no_operation};
    OperationId max_read{no_operation};  // and that was in this operation.
};
// Two messages of one key that follow each other in what a client sent or polled, and not in the
// log.
struct Jump {
    MessageId from;
    MessageId to;
    std::int32_t delta{0};                // In messages of the log; 1 would be right.
    OperationId operation{no_operation};  // Of the second one;
    OperationId previous{no_operation};   // the first one is of an earlier one, or it is the same.
    std::vector<MessageId> skipped{};     // Between the two, at most so many:

    static constexpr std::int32_t most_skipped = 1000;
};

// Why one operation comes before another.
enum class Relation : std::uint8_t {
    ww = 1,        // Its message stands before the other's in the log.
    wr = 2,        // The other has read what it sent.
    process = 4,   // The process did it earlier.
    realtime = 8,  // It was over before the other began.
};
char const* to_string(Relation relation);
struct Step {
    OperationId from{no_operation};
    Relation relation{Relation::wr};
    MessageId value{no_message};  // ww, wr: what the first one sent;
    MessageId next{no_message};   // ww: what stands behind it in the log.
    std::uint32_t from_step{0};
    std::uint32_t to_step{0};
};
struct Cycle {
    Kind kind{Kind::g1c};
    std::vector<Step> steps;  // The last one leads back to the first.
};

struct Anomalies {
    std::vector<LostWrite> lost_writes;
    std::vector<MessageFault> aborted_reads;
    std::vector<MessageFault> phantom_reads;
    std::vector<MessageFault> precommitted_reads;
    std::vector<InconsistentOffset> inconsistent_offsets;
    std::vector<Duplicate> duplicates;
    std::vector<MessageFault> unseen;
    std::array<std::vector<Jump>, kind_count> jumps;  // By kind.
    std::vector<Cycle> cycles;
    // No operation depends on another: the history shows nothing.
    bool empty_transaction_graph{false};

    std::vector<Jump>& of(Kind kind) { return jumps[static_cast<std::size_t>(kind)]; }
    std::vector<Jump> const& of(Kind kind) const { return jumps[static_cast<std::size_t>(kind)]; }
    std::size_t count(Kind kind) const;
    std::vector<Kind> kinds() const;  // That occur.
};

Anomalies find_anomalies(History const& history, Expected const& expected);

}  // namespace odradek::kafka::history
