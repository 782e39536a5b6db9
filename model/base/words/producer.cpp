#include "model/base/words/producer.h"

#include <string>

#include <fmt/format.h>

#include "model/base/words/coordinator.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

using Kind = Matter::Kind;

// -- Lifecycle ----------------------------------------------------------------------------------
static sim::Note note_of(ProducerStep const& is)
{
    switch (is.kind) {
    case ProducerStep::Kind::begins_anew:
        return {fmt::format("a new producer instance continues with record {}", is.number)};
    case ProducerStep::Kind::closes:
        return {fmt::format("closes and flushes {} batches", is.number)};
    case ProducerStep::Kind::flushes:
        return {fmt::format("flushes after the last of its {} records", is.number)};
    }
    return {};
}
sim::Note words_of(ProducerStep const& is, sim::Who const& /*who*/)
{
    return in_sense(is.kind, note_of(is));
}

sim::Note words_of(AllSettled const& is, sim::Who const& /*who*/)
{
    return {fmt::format("all sends have completed: {} acknowledged, {} failed, {} unknown",
                        is.acknowledged, is.failed, is.unknown)};
}

sim::Note words_of(ProducerFailed const& is, sim::Who const& /*who*/)
{
    sim::Note note = "fatal producer error: " + to_string(is.error);
    note.plain =
        fmt::format("stops with a fatal error ({}): all pending records fail", reason_of(is.error));
    return note;
}

// -- send() -------------------------------------------------------------------------------------
sim::Note words_of(SendWaits const& is, sim::Who const& /*who*/)
{
    return {is.topic.empty()
                ? fmt::format("send() of record {} blocks: buffer.memory is exhausted", is.record)
                : fmt::format("send() waits for metadata of {}", is.topic)};
}

sim::Note words_of(SendFails const& is, sim::Who const& /*who*/)
{
    char const* why = "";
    switch (is.because) {
    case SendFails::Because::no_metadata:
        why = "its topic is not in the metadata";
        break;
    case SendFails::Because::too_large:
        why = "the record is too large";
        break;
    case SendFails::Because::no_memory:
        why = "no memory for a batch";
        break;
    case SendFails::Because::closed:
        why = "the producer was closed while send() was blocked";
        break;
    case SendFails::Because::failed:
        why = "the producer has failed";
        break;
    }
    return {fmt::format("send() of record {} fails: {}", is.record, why)};
}

// -- Batches ------------------------------------------------------------------------------------
static sim::Note on_partition(Partition const& partition, std::string_view text)
{
    return note_on(Kind::partition, name(partition), text);
}
static sim::Note on_partition(Partition const& partition, std::string_view text,
                              std::string_view plain)
{
    return note_on(Kind::partition, name(partition), text, plain);
}

static std::string failed_records_text(std::int32_t records, std::string_view why,
                                       bool maybe_written)
{
    bool const is_one = records == 1;
    return fmt::format("{} record{} {}: {}{} {}written", records, is_one ? " fails" : "s fail", why,
                       maybe_written ? "the producer cannot tell whether " : "",
                       is_one ? "it was" : "they were", maybe_written ? "" : "not ");
}

sim::Note words_of(LeaderNotKnown const& is, sim::Who const& /*who*/)
{
    return on_partition(is.partition, "leader unknown; requests metadata",
                        "does not know the leader and requests metadata");
}

sim::Note words_of(LeaderTold const& is, sim::Who const& who)
{
    return on_partition(is.partition, fmt::format("the response names {} as the leader in epoch {}",
                                                  name(is.leader, who), is.epoch.value));
}

sim::Note words_of(BatchExpires const& is, sim::Who const& /*who*/)
{
    return on_partition(
        is.partition,
        fmt::format("{} records expire after delivery.timeout.ms{}", is.records,
                    is.was_sent ? "" : ", never sent"),
        failed_records_text(is.records, "after delivery.timeout.ms", is.maybe_written));
}

sim::Note words_of(BatchFails const& is, sim::Who const& /*who*/)
{
    std::string const error = to_string(is.error);
    if (is.attempts == 0)
        return on_partition(is.partition,
                            fmt::format("{} for {} records; not retrying", error, is.records),
                            failed_records_text(is.records, "with " + error, is.maybe_written));
    return on_partition(
        is.partition,
        fmt::format("{} for {} records; retrying (attempt {})", error, is.records, is.attempts + 1),
        fmt::format("receives {} and retries {} record{}", error, is.records,
                    is.records == 1 ? "" : "s"));
}

sim::Note words_of(BatchSplit const& is, sim::Who const& /*who*/)
{
    return on_partition(is.partition,
                        fmt::format("a batch of {} bytes is too large for the broker; splits it {}",
                                    is.bytes,
                                    is.in_halves ? "in half" : "into batches of batch.size"));
}

// -- Producer id --------------------------------------------------------------------------------
static sim::Note note_of(ProducerIdNews const& is)
{
    switch (is.kind) {
    case ProducerIdNews::Kind::given: {
        sim::Note note =
            fmt::format("receives producer id {} with epoch {}", is.id.value, is.epoch);
        if (is.transactional_id.empty())
            return note;
        note.line.append(" for ").append(is.transactional_id);
        note.about.push_back(subject(Kind::transaction, std::string(is.transactional_id)));
        return note;
    }
    case ProducerIdNews::Kind::refused:
        return {"no producer id yet: " + to_string(is.error)};
    case ProducerIdNews::Kind::bumped: {
        sim::Note note =
            fmt::format("bumps the epoch of producer id {} to {}: sequence numbers restart at 0",
                        is.id.value, is.epoch);
        note.plain = fmt::format("its sequence numbers may have a gap, so it starts epoch {} of "
                                 "producer {} and restarts them at 0",
                                 is.epoch, is.id.value);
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
sim::Note words_of(ProducerIdNews const& is, sim::Who const& /*who*/)
{
    return in_sense(is.kind, note_of(is));
}

// -- Transactions -------------------------------------------------------------------------------
static std::string line_of(TransactionStep const& is)
{
    switch (is.kind) {
    case TransactionStep::Kind::begins:
        return fmt::format("begins transaction {}", is.number);
    case TransactionStep::Kind::commits:
        return fmt::format("commits transaction {} with {} records", is.number, is.records);
    case TransactionStep::Kind::aborts:
        return fmt::format("aborts transaction {} with {} records", is.number, is.records);
    case TransactionStep::Kind::fails:
        return fmt::format("transaction {} fails: {}; the application aborts it", is.number,
                           to_string(is.error));
    case TransactionStep::Kind::ended:
        return fmt::format("transaction {} is {}", is.number, is.outcome);
    }
    return {};
}

static sim::Note note_of(TransactionStep const& is)
{
    sim::Note note = line_of(is);
    if (is.kind == TransactionStep::Kind::fails)
        note.plain =
            fmt::format("transaction {} cannot be committed ({}), so the application aborts it",
                        is.number, reason_of(is.error));
    note.about.push_back(subject(Kind::transaction, std::string(is.transactional_id)));
    return note;
}
sim::Note words_of(TransactionStep const& is, sim::Who const& /*who*/)
{
    return in_sense(is.kind, note_of(is));
}

sim::Note words_of(TransactionCallTimedOut const& is, sim::Who const& /*who*/)
{
    return note_on(Kind::transaction, std::string(is.transactional_id),
                   fmt::format("{}() times out after max.block.ms", is.call));
}

sim::Note words_of(TransactionStateMoved const& is, sim::Who const& /*who*/)
{
    sim::Note note =
        note_on(Kind::transaction, std::string(is.transactional_id),
                fmt::format("{} -> {}{}", is.from, is.to,
                            is.error == Error::none ? "" : ": " + to_string(is.error)));
    if (is.was_ending || is.error == Error::none)
        note.plain = "";  // Another note reports the cause of the transition.
    return note;
}

}  // namespace odradek::kafka::words
