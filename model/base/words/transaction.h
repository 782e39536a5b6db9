// Trace events of the transaction coordinator: state changes and markers.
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

// A transaction changes its state.
struct TransactionStateIs {
    std::string_view transactional_id;
    TransactionState from;
    TransactionState to;
    ProducerId producer;
    std::int16_t epoch{0};
    std::size_t partitions{0};
};
sim::Note words_of(TransactionStateIs const& event, sim::Who const& node_names);

struct ProducerIdRefused {
    std::string_view transactional_id;
    Error error;
};
sim::Note words_of(ProducerIdRefused const& event, sim::Who const& node_names);

// A producer's request does not match the coordinator's state of the transaction.
struct TransactionStepRefused {
    enum class Step : std::uint8_t { add, commit, abort };
    std::string_view transactional_id;
    Step step;
    ProducerId producer;
    std::int16_t epoch{0};
    Error error;  // Error::none if the request has already taken effect.
    TransactionState state;
    std::int16_t epoch_now{0};  // The producer epoch that the coordinator has.
};
sim::Note words_of(TransactionStepRefused const& event, sim::Who const& node_names);

// The coordinator aborts a transaction on its own.
struct TransactionAborted {
    std::string_view transactional_id;
    ProducerId producer;
    std::int16_t epoch{0};
    // Set after a timeout. Zero if a new producer has taken over the transactional id.
    sim::Duration open{};
    sim::Duration timeout{};
};
sim::Note words_of(TransactionAborted const& event, sim::Who const& node_names);

// A transaction cannot be aborted, because the producer epoch cannot be bumped.
struct NoEpochLeft {
    std::string_view transactional_id;
    std::int16_t epoch{0};
};
sim::Note words_of(NoEpochLeft const& event, sim::Who const& node_names);

// A state change that could not be written, or was written but not applied.
struct TransactionStepWritten {
    enum class How : std::uint8_t {
        refused,     // The write failed with `error`.
        for_others,  // Written in an earlier coordinator epoch; the next coordinator loads it.
        too_late,    // The transition is illegal from the current state.
        too_early,   // Its timestamp is earlier than that of the current state.
    };
    std::string_view transactional_id;
    TransactionState to;
    How how;
    TransactionState state{};
    Error error{Error::none};
};
sim::Note words_of(TransactionStepWritten const& event, sim::Who const& node_names);

// An unused transactional id expires.
struct TransactionalIdForgotten {
    std::string_view transactional_id;
};
sim::Note words_of(TransactionalIdForgotten const& event, sim::Who const& node_names);

// -- Markers

struct MarkersWait {
    std::string_view transactional_id;
    std::size_t partitions{0};  // The partitions without a leader.
};
sim::Note words_of(MarkersWait const& event, sim::Who const& node_names);

struct MarkerMissing {
    std::string_view transactional_id;
    std::string_view topic;  // Empty if the topic was deleted.
    std::int32_t partition{0};
    Error error{Error::none};
};
sim::Note words_of(MarkerMissing const& event, sim::Who const& node_names);

// A partition leader has seen a newer coordinator epoch.
struct MarkersGivenUp {
    std::string_view transactional_id;
    sim::NodeId leader;
    Error error;
};
sim::Note words_of(MarkersGivenUp const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
