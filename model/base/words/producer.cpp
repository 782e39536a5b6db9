#include "model/base/words/producer.h"

#include <string>

#include <fmt/format.h>

#include "model/base/words/coordinator.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

using Kind = Matter::Kind;

// -- Lifecycle ----------------------------------------------------------------------------------
static sim::Note note_of(ProducerStep const& event)
{
    switch (event.kind) {
    case ProducerStep::Kind::begins_anew:
        return {fmt::format("a new producer instance continues with record {}", event.number)};
    case ProducerStep::Kind::closes:
        return {fmt::format("closes and flushes {} batches", event.number)};
    case ProducerStep::Kind::flushes:
        return {fmt::format("flushes after the last of its {} records", event.number)};
    }
    return {};
}
sim::Note words_of(ProducerStep const& event, sim::Who const& /*node_names*/)
{
    return with_variant(event.kind, note_of(event));
}

sim::Note words_of(AllSettled const& event, sim::Who const& /*node_names*/)
{
    return {fmt::format("all sends have completed: {} acknowledged, {} failed, {} unknown",
                        event.acknowledged, event.failed, event.unknown)};
}

sim::Note words_of(ProducerFailed const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = "fatal producer error: " + to_string(event.error);
    note.plain = fmt::format("stops with a fatal error ({}): all pending records fail",
                             error_explanation(event.error));
    return note;
}

// -- send() -------------------------------------------------------------------------------------
sim::Note words_of(SendWaits const& event, sim::Who const& /*node_names*/)
{
    return {
        event.topic.empty()
            ? fmt::format("send() of record {} blocks: buffer.memory is exhausted", event.record)
            : fmt::format("send() waits for metadata of {}", event.topic)};
}

sim::Note words_of(SendFails const& event, sim::Who const& /*node_names*/)
{
    char const* reason = "";
    switch (event.because) {
    case SendFails::Because::no_metadata:
        reason = "its topic is not in the metadata";
        break;
    case SendFails::Because::too_large:
        reason = "the record is too large";
        break;
    case SendFails::Because::no_memory:
        reason = "no memory for a batch";
        break;
    case SendFails::Because::closed:
        reason = "the producer was closed while send() was blocked";
        break;
    case SendFails::Because::failed:
        reason = "the producer has failed";
        break;
    }
    return {fmt::format("send() of record {} fails: {}", event.record, reason)};
}

// -- Batches ------------------------------------------------------------------------------------
static sim::Note producer_partition_note(Partition const& partition, std::string_view text)
{
    return note_on(Kind::partition, name(partition), text);
}
static sim::Note producer_partition_note(Partition const& partition, std::string_view text,
                                         std::string_view plain)
{
    return note_on(Kind::partition, name(partition), text, plain);
}

static std::string failed_records_text(std::int32_t records, std::string_view reason,
                                       bool maybe_written)
{
    bool const is_one = records == 1;
    return fmt::format("{} record{} {}: {}{} {}written", records, is_one ? " fails" : "s fail",
                       reason, maybe_written ? "the producer cannot tell whether " : "",
                       is_one ? "it was" : "they were", maybe_written ? "" : "not ");
}

sim::Note words_of(LeaderNotKnown const& event, sim::Who const& /*node_names*/)
{
    return producer_partition_note(event.partition, "leader unknown; requests metadata",
                                   "does not know the leader and requests metadata");
}

sim::Note words_of(LeaderTold const& event, sim::Who const& node_names)
{
    return producer_partition_note(event.partition,
                                   fmt::format("the response names {} as the leader in epoch {}",
                                               name(event.leader, node_names), event.epoch.value));
}

sim::Note words_of(BatchExpires const& event, sim::Who const& /*node_names*/)
{
    return producer_partition_note(
        event.partition,
        fmt::format("{} records expire after delivery.timeout.ms{}", event.records,
                    event.was_sent ? "" : ", never sent"),
        failed_records_text(event.records, "after delivery.timeout.ms", event.maybe_written));
}

sim::Note words_of(BatchFails const& event, sim::Who const& /*node_names*/)
{
    std::string const error = to_string(event.error);
    if (event.attempts == 0)
        return producer_partition_note(
            event.partition, fmt::format("{} for {} records; not retrying", error, event.records),
            failed_records_text(event.records, "with " + error, event.maybe_written));
    return producer_partition_note(event.partition,
                                   fmt::format("{} for {} records; retrying (attempt {})", error,
                                               event.records, event.attempts + 1),
                                   fmt::format("receives {} and retries {} record{}", error,
                                               event.records, event.records == 1 ? "" : "s"));
}

sim::Note words_of(BatchSplit const& event, sim::Who const& /*node_names*/)
{
    return producer_partition_note(
        event.partition,
        fmt::format("a batch of {} bytes is too large for the broker; splits it {}", event.bytes,
                    event.in_halves ? "in half" : "into batches of batch.size"));
}

// -- Producer id --------------------------------------------------------------------------------
static sim::Note note_of(ProducerIdNews const& event)
{
    switch (event.kind) {
    case ProducerIdNews::Kind::given: {
        sim::Note note =
            fmt::format("receives producer id {} with epoch {}", event.id.value, event.epoch);
        if (event.transactional_id.empty())
            return note;
        note.line.append(" for ").append(event.transactional_id);
        note.about.push_back(subject(Kind::transaction, std::string(event.transactional_id)));
        return note;
    }
    case ProducerIdNews::Kind::refused:
        return {"no producer id yet: " + to_string(event.error)};
    case ProducerIdNews::Kind::bumped: {
        sim::Note note =
            fmt::format("bumps the epoch of producer id {} to {}: sequence numbers restart at 0",
                        event.id.value, event.epoch);
        note.plain = fmt::format("its sequence numbers may have a gap, so it starts epoch {} of "
                                 "producer {} and restarts them at 0",
                                 event.epoch, event.id.value);
        return note;
    }
    case ProducerIdNews::Kind::used_up: {
        sim::Note note{"producer epochs are exhausted; requests a new producer id"};
        note.plain = "its sequence numbers may have a gap and its epochs are exhausted, so it "
                     "requests a new producer id";
        return note;
    }
    }
    return {};
}
sim::Note words_of(ProducerIdNews const& event, sim::Who const& /*node_names*/)
{
    return with_variant(event.kind, note_of(event));
}

// -- Transactions -------------------------------------------------------------------------------
static std::string line_of(TransactionStep const& event)
{
    switch (event.kind) {
    case TransactionStep::Kind::begins:
        return fmt::format("begins transaction {}", event.number);
    case TransactionStep::Kind::commits:
        return fmt::format("commits transaction {} with {} records", event.number, event.records);
    case TransactionStep::Kind::aborts:
        return fmt::format("aborts transaction {} with {} records", event.number, event.records);
    case TransactionStep::Kind::fails:
        return fmt::format("transaction {} fails: {}; the application aborts it", event.number,
                           to_string(event.error));
    case TransactionStep::Kind::ended:
        return fmt::format("transaction {} is {}", event.number, event.outcome);
    }
    return {};
}

static sim::Note note_of(TransactionStep const& event)
{
    sim::Note note = line_of(event);
    if (event.kind == TransactionStep::Kind::fails)
        note.plain =
            fmt::format("transaction {} cannot be committed ({}), so the application aborts it",
                        event.number, error_explanation(event.error));
    note.about.push_back(subject(Kind::transaction, std::string(event.transactional_id)));
    return note;
}
sim::Note words_of(TransactionStep const& event, sim::Who const& /*node_names*/)
{
    return with_variant(event.kind, note_of(event));
}

sim::Note words_of(TransactionCallTimedOut const& event, sim::Who const& /*node_names*/)
{
    return note_on(Kind::transaction, std::string(event.transactional_id),
                   fmt::format("{}() times out after max.block.ms", event.call));
}

sim::Note words_of(TransactionStateMoved const& event, sim::Who const& /*node_names*/)
{
    sim::Note note =
        note_on(Kind::transaction, std::string(event.transactional_id),
                fmt::format("{} -> {}{}", event.from, event.to,
                            event.error == Error::none ? "" : ": " + to_string(event.error)));
    if (event.was_ending || event.error == Error::none)
        note.plain = "";  // Another note reports the cause of the transition.
    return note;
}

}  // namespace odradek::kafka::words
