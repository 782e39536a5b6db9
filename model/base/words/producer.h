// Trace events of a producer: records, batches and transactions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/words/topic_names.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// -- Lifecycle
struct ProducerStep {
    enum class Kind : std::uint8_t {
        begins_anew,  // `number` is the next record.
        closes,       // `number` counts the batches to flush.
        flushes,      // `number` is the total number of records.
    };
    Kind kind{};
    std::uint64_t number{0};
};
sim::Note words_of(ProducerStep const& event, sim::Who const& node_names);

// All sends have completed.
struct AllSettled {
    std::uint64_t acknowledged{0};
    std::uint64_t failed{0};
    std::uint64_t unknown{0};
};
sim::Note words_of(AllSettled const& event, sim::Who const& node_names);

struct ProducerFailed {
    Error error{Error::none};
};
sim::Note words_of(ProducerFailed const& event, sim::Who const& node_names);

// -- send()
struct SendWaits {
    std::uint64_t record{0};
    std::string_view topic{};  // The topic without metadata; empty when waiting for memory.
};
sim::Note words_of(SendWaits const& event, sim::Who const& node_names);

struct SendFails {
    enum class Because : std::uint8_t { no_metadata, too_large, no_memory, closed, failed };
    std::uint64_t record{0};
    Because because{};
};
sim::Note words_of(SendFails const& event, sim::Who const& node_names);

// -- Batches
struct LeaderNotKnown {
    Partition partition;
};
sim::Note words_of(LeaderNotKnown const& event, sim::Who const& node_names);

// A Produce response names the current leader (KIP-951).
struct LeaderTold {
    Partition partition;
    BrokerId leader;
    Epoch epoch;
};
sim::Note words_of(LeaderTold const& event, sim::Who const& node_names);

// Records expire after delivery.timeout.ms. An earlier attempt may still have written them.
struct BatchExpires {
    Partition partition;
    std::int32_t records{0};
    bool was_sent{false};
    bool maybe_written{false};
};
sim::Note words_of(BatchExpires const& event, sim::Who const& node_names);

struct BatchFails {
    Partition partition;
    std::int32_t records{0};
    Error error{Error::none};
    int attempts{0};  // The attempts so far, or 0 if there is no retry.
    bool maybe_written{false};
};
sim::Note words_of(BatchFails const& event, sim::Who const& node_names);

struct BatchSplit {
    Partition partition;
    std::uint32_t bytes{0};
    bool in_halves{false};  // Otherwise into batches of batch.size.
};
sim::Note words_of(BatchSplit const& event, sim::Who const& node_names);

// -- Producer id

// The producer receives a producer id, fails to get one, bumps its epoch, or has used up its epochs
// and needs a new id.
struct ProducerIdNews {
    enum class Kind : std::uint8_t { given, refused, bumped, used_up };
    Kind kind{};
    ProducerId id{no_producer};
    std::int16_t epoch{-1};
    std::string_view transactional_id{};
    Error error{Error::none};
};
sim::Note words_of(ProducerIdNews const& event, sim::Who const& node_names);

// -- Transactions, numbered by the application
struct TransactionStep {
    enum class Kind : std::uint8_t { begins, commits, aborts, fails, ended };
    Kind kind{};
    std::string_view transactional_id;
    std::uint64_t number{0};
    std::int64_t records{0};   // The transaction's size at the commit or abort.
    Error error{Error::none};  // The cause of a failure.
    std::string_view outcome{};
};
sim::Note words_of(TransactionStep const& event, sim::Who const& node_names);

struct TransactionCallTimedOut {
    std::string_view transactional_id;
    std::string_view call;
};
sim::Note words_of(TransactionCallTimedOut const& event, sim::Who const& node_names);

// A state transition of Kafka's TransactionManager.
struct TransactionStateMoved {
    std::string_view transactional_id;
    std::string_view from;
    std::string_view to;
    bool was_ending{false};  // The transaction was committing or aborting.
    Error error{Error::none};
};
sim::Note words_of(TransactionStateMoved const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
