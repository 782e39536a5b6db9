// What a transaction coordinator decides of transactions, and what becomes of their markers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/transaction_state.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

struct TransactionStateIs {
    std::string_view transactional_id;
    TransactionState from;
    TransactionState to;
    ProducerId producer;
    std::int16_t epoch{0};
    std::size_t partitions{0};
};
sim::Note words_of(TransactionStateIs const& is, sim::Who const& who);

struct ProducerIdRefused {
    std::string_view transactional_id;
    Error error;
};
sim::Note words_of(ProducerIdRefused const& is, sim::Who const& who);

// What a producer asks for in its transaction, and the coordinator has it otherwise.
struct TransactionStepRefused {
    enum class Step : std::uint8_t { add, commit, abort };
    std::string_view transactional_id;
    Step step;
    ProducerId producer;
    std::int16_t epoch{0};
    Error error;  // None: it is so already.
    TransactionState state;
    std::int16_t epoch_now{0};
};
sim::Note words_of(TransactionStepRefused const& is, sim::Who const& who);

// The coordinator itself ends it.
struct TransactionAborted {
    std::string_view transactional_id;
    ProducerId producer;
    std::int16_t epoch{0};
    // Of one that is open for too long; none: somebody else begins with its id.
    sim::Duration open{};
    sim::Duration timeout{};
};
sim::Note words_of(TransactionAborted const& is, sim::Who const& who);

struct NoEpochLeft {
    std::string_view transactional_id;
    std::int16_t epoch{0};
};
sim::Note words_of(NoEpochLeft const& is, sim::Who const& who);

// How writing a step of it has ended.
struct TransactionStepWritten {
    enum class How : std::uint8_t {
        refused,     // It is not written: `error`.
        for_others,  // Another broker may coordinate it by now: whoever does reads it.
        too_late,    // What is written cannot follow what the transaction is by now.
        too_early,   // It is of an earlier time.
    };
    std::string_view transactional_id;
    TransactionState to;
    How how;
    TransactionState state{};
    Error error{Error::none};
};
sim::Note words_of(TransactionStepWritten const& is, sim::Who const& who);

struct TransactionalIdForgotten {
    std::string_view transactional_id;
};
sim::Note words_of(TransactionalIdForgotten const& is, sim::Who const& who);

// -- Markers

struct MarkersWait {
    std::string_view transactional_id;
    std::size_t partitions{0};  // Nobody leads them.
};
sim::Note words_of(MarkersWait const& is, sim::Who const& who);

struct MarkerMissing {
    std::string_view transactional_id;
    std::string_view topic;  // Empty: it was deleted.
    std::int32_t partition{0};
    Error error{Error::none};
};
sim::Note words_of(MarkerMissing const& is, sim::Who const& who);

// A leader knows of a later coordinator.
struct MarkersGivenUp {
    std::string_view transactional_id;
    sim::NodeId leader;
    Error error;
};
sim::Note words_of(MarkersGivenUp const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
