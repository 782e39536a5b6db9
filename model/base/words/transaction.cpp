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

std::string transaction_state_explanation(TransactionStateIs const& is)
{
    std::string const whose =
        fmt::format("{} (producer {} epoch {})", is.transactional_id, is.producer.value, is.epoch);
    switch (is.to) {
    case TransactionState::ongoing:
        return is.from == is.to ? fmt::format("the transaction of {} now includes {} partitions",
                                              whose, is.partitions)
                                : fmt::format("a transaction of {} begins", whose);
    case TransactionState::prepare_commit:
        return fmt::format("the transaction of {} starts to commit", whose);
    case TransactionState::prepare_abort:
        return fmt::format("the transaction of {} starts to abort", whose);
    case TransactionState::complete_commit:
        return fmt::format("the transaction of {} is committed in all its partitions", whose);
    case TransactionState::complete_abort:
        return fmt::format("the transaction of {} is aborted in all its partitions", whose);
    case TransactionState::prepare_epoch_fence:
        return fmt::format("the new epoch of {} fences the previous producer", whose);
    default:
        return fmt::format("the transactional id {} has no transaction", whose);
    }
}

std::string transaction_state_explanation(TransactionStepRefused const& is)
{
    using Step = TransactionStepRefused::Step;
    if (is.error == Error::none)
        return fmt::format("the transaction of {} is already {}: the producer's retry succeeds",
                           is.transactional_id, is.step == Step::commit ? "committed" : "aborted");
    return fmt::format("the producer of {} cannot {}: {}", is.transactional_id,
                       is.step == Step::add      ? "add partitions to its transaction"
                       : is.step == Step::commit ? "commit its transaction"
                                                 : "abort its transaction",
                       reason_of(is.error));
}

std::string transaction_state_explanation(TransactionStepWritten const& is)
{
    using How = TransactionStepWritten::How;
    switch (is.how) {
    case How::refused:
        return fmt::format("the coordinator of {} could not write the state change: {}",
                           is.transactional_id, reason_of(is.error));
    case How::for_others:
        return fmt::format(
            "the next coordinator of {} will load this coordinator's state change from the log",
            is.transactional_id);
    case How::too_late:
    case How::too_early:
        return fmt::format("the state change for the transaction of {} is written, but its "
                           "coordinator does not apply it",
                           is.transactional_id);
    }
    return {};
}

}  // namespace

sim::Note words_of(TransactionStateIs const& is, sim::Who const& /*who*/)
{
    sim::Note note = note_on_transaction(
        is.transactional_id, fmt::format("{} -> {}, producer {} epoch {}, {} partition{}",
                                         to_string(is.from), to_string(is.to), is.producer.value,
                                         is.epoch, is.partitions, is.partitions == 1 ? "" : "s"));
    note.plain = transaction_state_explanation(is);
    return in_sense(is.to, std::move(note));
}

sim::Note words_of(ProducerIdRefused const& is, sim::Who const& /*who*/)
{
    return note_on_transaction(is.transactional_id,
                               fmt::format("rejects InitProducerId: {}", to_string(is.error)),
                               fmt::format("the producer of {} cannot initialize: {}",
                                           is.transactional_id, reason_of(is.error)));
}

sim::Note words_of(TransactionStepRefused const& is, sim::Who const& /*who*/)
{
    using Step = TransactionStepRefused::Step;
    return in_sense(
        is.step,
        note_on_transaction(
            is.transactional_id,
            fmt::format("{} producer {} epoch {}: {}; the transaction is in state {} with epoch {}",
                        is.step == Step::add      ? "cannot add partitions for"
                        : is.step == Step::commit ? "commit request from"
                                                  : "abort request from",
                        is.producer.value, is.epoch,
                        is.error == Error::none ? "already done" : to_string(is.error),
                        to_string(is.state), is.epoch_now),
            transaction_state_explanation(is)));
}

sim::Note words_of(TransactionAborted const& is, sim::Who const& /*who*/)
{
    sim::Note note = note_on_transaction(
        is.transactional_id,
        is.timeout == sim::Duration{}
            ? fmt::format("aborts the open transaction of producer {} epoch {} before a new "
                          "producer initializes",
                          is.producer.value, is.epoch)
            : fmt::format("aborts the transaction: it has been open for {}, and its timeout is {}",
                          brief(is.open), brief(is.timeout)));
    note.plain = is.timeout == sim::Duration{}
                     ? fmt::format("a new producer initializes as {}, so the previous producer's "
                                   "open transaction is aborted first",
                                   is.transactional_id)
                     : fmt::format("the transaction of {} is aborted: it has been open for {}, and "
                                   "its timeout is {}",
                                   is.transactional_id, brief(is.open), brief(is.timeout));
    note.decides = decided(Matter::Kind::transaction, std::string(is.transactional_id));
    return note;
}

sim::Note words_of(NoEpochLeft const& is, sim::Who const& /*who*/)
{
    return note_on_transaction(
        is.transactional_id,
        fmt::format("cannot abort the transaction: epoch {} cannot be bumped any further",
                    is.epoch),
        fmt::format("the transaction of {} cannot be aborted: its producer epochs are exhausted",
                    is.transactional_id));
}

sim::Note words_of(TransactionStepWritten const& is, sim::Who const& /*who*/)
{
    using How = TransactionStepWritten::How;
    std::string text(to_string(is.to));
    switch (is.how) {
    case How::refused:
        text += " could not be written: " + to_string(is.error);
        break;
    case How::for_others:
        text += " was written in an earlier coordinator epoch; the next coordinator will load it";
        break;
    case How::too_late:
        text += fmt::format(" is written, but the state is already {}: illegal state transition",
                            to_string(is.state));
        break;
    case How::too_early:
        text += fmt::format(
            " is written, but its timestamp is earlier than that of {}: illegal state transition",
            to_string(is.state));
        break;
    }
    return in_sense(
        is.how, note_on_transaction(is.transactional_id, text, transaction_state_explanation(is)));
}

sim::Note words_of(TransactionalIdForgotten const& is, sim::Who const& /*who*/)
{
    return note_on_transaction(is.transactional_id, "the unused transactional id expires");
}

// -- Markers ------------------------------------------------------------------------------------
sim::Note words_of(MarkersWait const& is, sim::Who const& /*who*/)
{
    return note_on_transaction(
        is.transactional_id,
        fmt::format("{} partitions of the transaction have no leader: their markers are delayed",
                    is.partitions),
        fmt::format(
            "the transaction of {} cannot complete yet: {} of its partitions have no leader",
            is.transactional_id, is.partitions));
}

sim::Note words_of(MarkerMissing const& is, sim::Who const& /*who*/)
{
    if (is.topic.empty())
        return note_on_transaction(is.transactional_id,
                                   "skips the transaction marker for a deleted partition");
    return note_on_transaction(
        is.transactional_id,
        fmt::format("could not write the marker to {}-{} yet: {}", is.topic, is.partition,
                    to_string(is.error)),
        fmt::format("{}-{} has not yet received the marker for the transaction of {}: {}", is.topic,
                    is.partition, is.transactional_id, reason_of(is.error)));
}

sim::Note words_of(MarkersGivenUp const& is, sim::Who const& who)
{
    return note_on_transaction(is.transactional_id,
                               fmt::format("stops sending markers: {} reports that another "
                                           "coordinator has taken over the transaction ({})",
                                           name(is.leader, who), to_string(is.error)));
}

}  // namespace odradek::kafka::words
