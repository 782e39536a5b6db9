#include "model/base/words/transaction.h"

#include <fmt/format.h>

#include "model/base/words/coordinator.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note note_on_transaction(std::string_view transactional_id, std::string_view text)
{
    return note_on(Matter::Kind::transaction, std::string(transactional_id), text);
}

// `plain` is an alternative wording for non-experts.
sim::Note note_on_transaction(std::string_view transactional_id, std::string_view text,
                              std::string plain)
{
    sim::Note note = note_on_transaction(transactional_id, text);
    note.plain = std::move(plain);
    return note;
}

std::string transaction_state_explanation(TransactionStateIs const& event)
{
    std::string const producer = fmt::format("{} (producer {} epoch {})", event.transactional_id,
                                             event.producer.value, event.epoch);
    switch (event.to) {
    case TransactionState::ongoing:
        return event.from == event.to
                   ? fmt::format("the transaction of {} now includes {} partitions", producer,
                                 event.partitions)
                   : fmt::format("a transaction of {} begins", producer);
    case TransactionState::prepare_commit:
        return fmt::format("the transaction of {} starts to commit", producer);
    case TransactionState::prepare_abort:
        return fmt::format("the transaction of {} starts to abort", producer);
    case TransactionState::complete_commit:
        return fmt::format("the transaction of {} is committed in all its partitions", producer);
    case TransactionState::complete_abort:
        return fmt::format("the transaction of {} is aborted in all its partitions", producer);
    case TransactionState::prepare_epoch_fence:
        return fmt::format("the new epoch of {} fences the previous producer", producer);
    default:
        return fmt::format("the transactional id {} has no transaction", producer);
    }
}

std::string transaction_state_explanation(TransactionStepRefused const& event)
{
    using Step = TransactionStepRefused::Step;
    if (event.error == Error::none)
        return fmt::format("the transaction of {} is already {}: the producer's retry succeeds",
                           event.transactional_id,
                           event.step == Step::commit ? "committed" : "aborted");
    return fmt::format("the producer of {} cannot {}: {}", event.transactional_id,
                       event.step == Step::add      ? "add partitions to its transaction"
                       : event.step == Step::commit ? "commit its transaction"
                                                    : "abort its transaction",
                       error_explanation(event.error));
}

std::string transaction_state_explanation(TransactionStepWritten const& event)
{
    using How = TransactionStepWritten::How;
    switch (event.how) {
    case How::refused:
        return fmt::format("the coordinator of {} could not write the state change: {}",
                           event.transactional_id, error_explanation(event.error));
    case How::for_others:
        return fmt::format(
            "the next coordinator of {} will load this coordinator's state change from the log",
            event.transactional_id);
    case How::too_late:
    case How::too_early:
        return fmt::format("the state change for the transaction of {} is written, but its "
                           "coordinator does not apply it",
                           event.transactional_id);
    }
    return {};
}

}  // namespace

sim::Note words_of(TransactionStateIs const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = note_on_transaction(
        event.transactional_id,
        fmt::format("{} -> {}, producer {} epoch {}, {} partition{}", to_string(event.from),
                    to_string(event.to), event.producer.value, event.epoch, event.partitions,
                    event.partitions == 1 ? "" : "s"));
    note.plain = transaction_state_explanation(event);
    return with_variant(event.to, std::move(note));
}

sim::Note words_of(ProducerIdRefused const& event, sim::Who const& /*node_names*/)
{
    return note_on_transaction(event.transactional_id,
                               fmt::format("rejects InitProducerId: {}", to_string(event.error)),
                               fmt::format("the producer of {} cannot initialize: {}",
                                           event.transactional_id, error_explanation(event.error)));
}

sim::Note words_of(TransactionStepRefused const& event, sim::Who const& /*node_names*/)
{
    using Step = TransactionStepRefused::Step;
    return with_variant(
        event.step,
        note_on_transaction(
            event.transactional_id,
            fmt::format("{} producer {} epoch {}: {}; the transaction is in state {} with epoch {}",
                        event.step == Step::add      ? "cannot add partitions for"
                        : event.step == Step::commit ? "commit request from"
                                                     : "abort request from",
                        event.producer.value, event.epoch,
                        event.error == Error::none ? "already done" : to_string(event.error),
                        to_string(event.state), event.epoch_now),
            transaction_state_explanation(event)));
}

sim::Note words_of(TransactionAborted const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = note_on_transaction(
        event.transactional_id,
        event.timeout == sim::Duration{}
            ? fmt::format("aborts the open transaction of producer {} epoch {} before a new "
                          "producer initializes",
                          event.producer.value, event.epoch)
            : fmt::format("aborts the transaction: it has been open for {}, and its timeout is {}",
                          brief(event.open), brief(event.timeout)));
    note.plain = event.timeout == sim::Duration{}
                     ? fmt::format("a new producer initializes as {}, so the previous producer's "
                                   "open transaction is aborted first",
                                   event.transactional_id)
                     : fmt::format("the transaction of {} is aborted: it has been open for {}, and "
                                   "its timeout is {}",
                                   event.transactional_id, brief(event.open), brief(event.timeout));
    note.decides = decided(Matter::Kind::transaction, std::string(event.transactional_id));
    return note;
}

sim::Note words_of(NoEpochLeft const& event, sim::Who const& /*node_names*/)
{
    return note_on_transaction(
        event.transactional_id,
        fmt::format("cannot abort the transaction: epoch {} cannot be bumped any further",
                    event.epoch),
        fmt::format("the transaction of {} cannot be aborted: its producer epochs are exhausted",
                    event.transactional_id));
}

sim::Note words_of(TransactionStepWritten const& event, sim::Who const& /*node_names*/)
{
    using How = TransactionStepWritten::How;
    std::string text(to_string(event.to));
    switch (event.how) {
    case How::refused:
        text += " could not be written: " + to_string(event.error);
        break;
    case How::for_others:
        text += " was written in an earlier coordinator epoch; the next coordinator will load it";
        break;
    case How::too_late:
        text += fmt::format(" is written, but the state is already {}: illegal state transition",
                            to_string(event.state));
        break;
    case How::too_early:
        text += fmt::format(
            " is written, but its timestamp is earlier than that of {}: illegal state transition",
            to_string(event.state));
        break;
    }
    return with_variant(event.how, note_on_transaction(event.transactional_id, text,
                                                       transaction_state_explanation(event)));
}

sim::Note words_of(TransactionalIdForgotten const& event, sim::Who const& /*node_names*/)
{
    return note_on_transaction(event.transactional_id, "the unused transactional id expires");
}

// -- Markers ------------------------------------------------------------------------------------
sim::Note words_of(MarkersWait const& event, sim::Who const& /*node_names*/)
{
    return note_on_transaction(
        event.transactional_id,
        fmt::format("{} partitions of the transaction have no leader: their markers are delayed",
                    event.partitions),
        fmt::format(
            "the transaction of {} cannot complete yet: {} of its partitions have no leader",
            event.transactional_id, event.partitions));
}

sim::Note words_of(MarkerMissing const& event, sim::Who const& /*node_names*/)
{
    if (event.topic.empty())
        return note_on_transaction(event.transactional_id,
                                   "skips the transaction marker for a deleted partition");
    return note_on_transaction(
        event.transactional_id,
        fmt::format("could not write the marker to {}-{} yet: {}", event.topic, event.partition,
                    to_string(event.error)),
        fmt::format("{}-{} has not yet received the marker for the transaction of {}: {}",
                    event.topic, event.partition, event.transactional_id,
                    error_explanation(event.error)));
}

sim::Note words_of(MarkersGivenUp const& event, sim::Who const& node_names)
{
    return note_on_transaction(event.transactional_id,
                               fmt::format("stops sending markers: {} reports that another "
                                           "coordinator has taken over the transaction ({})",
                                           name(event.leader, node_names), to_string(event.error)));
}

}  // namespace odradek::kafka::words
