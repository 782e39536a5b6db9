#include "model/base/words/leader.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note leader_note(std::string const& partition, std::string_view text)
{
    return note_on(Matter::Kind::partition, partition, text);
}
sim::Note leader_note(std::string const& partition, std::string_view text, std::string_view plain)
{
    return note_on(Matter::Kind::partition, partition, text, plain);
}

std::string producer_epoch_text(ProducerEpoch const& producer)
{
    return fmt::format("producer {} epoch {}", producer.id.value, producer.epoch);
}

std::string reader_name(BrokerId id, sim::Who const& node_names)
{
    return id == no_broker ? "a consumer" : name(id, node_names);
}

std::string leader_name_or_none(BrokerId id, sim::Who const& node_names)
{
    return id == no_broker ? "no broker" : name(id, node_names);
}

}  // namespace

// -- Produce

sim::Note words_of(NotTheLeader const& event, sim::Who const& node_names)
{
    std::string const leader = leader_name_or_none(event.leader, node_names);
    return leader_note(event.partition,
                       fmt::format("rejects a produce request: {} is the leader in epoch {}",
                                   leader, event.epoch.value),
                       fmt::format("rejects a produce request: {} is the leader in epoch {}",
                                   leader, event.epoch.value));
}

sim::Note words_of(TooFewInSync const& event, sim::Who const& node_names)
{
    return leader_note(
        event.partition,
        fmt::format("rejects an acks=all write: ISR {} is smaller than min.insync.replicas={}",
                    ids(event.in_sync), event.min_insync_replicas),
        fmt::format(
            "rejects writes with acks=all: only {} {} in sync, and min.insync.replicas is {}",
            names(event.in_sync, node_names), event.in_sync.size() == 1 ? "is" : "are",
            event.min_insync_replicas));
}

sim::Note words_of(ProducerReplaced const& event, sim::Who const& /*node_names*/)
{
    std::string const producer = producer_epoch_text(event.producer);
    return leader_note(
        event.partition,
        fmt::format("rejects a batch from {}: the producer is fenced, {}", producer,
                    to_string(event.error)),
        fmt::format("rejects a batch from {}: a newer producer has fenced it", producer));
}

sim::Note words_of(NotAppended const& event, sim::Who const& /*node_names*/)
{
    enum class Variant : std::uint8_t { refused, duplicate, marker_refused, duplicate_marker };
    std::string const producer = producer_epoch_text(event.producer);
    std::string const error = to_string(event.error);
    if (event.is_marker && event.error == Error::none)
        return with_variant(
            Variant::duplicate_marker,
            leader_note(event.partition,
                        fmt::format("producer {} has no open transaction in epoch {}: "
                                    "the marker is already written",
                                    event.producer.id.value, event.producer.epoch)));
    if (event.error == Error::none)
        return with_variant(
            Variant::duplicate,
            leader_note(
                event.partition,
                fmt::format(
                    "producer {} sent a duplicate of sequence {}, which is already at offset {}",
                    event.producer.id.value, event.sequence, event.is_at.value)));
    if (event.is_marker)
        return with_variant(
            Variant::marker_refused,
            leader_note(event.partition,
                        fmt::format("rejects the transaction marker for {}: {}", producer, error),
                        fmt::format("rejects the transaction marker for {}: {}", producer, error)));
    bool const has_gap = event.error == Error::out_of_order_sequence_number;
    return with_variant(
        Variant::refused,
        leader_note(
            event.partition,
            fmt::format("rejects a batch of {} bytes from {} sequence {} (expected {}): {}",
                        event.bytes, producer, event.sequence, event.expected, error),
            has_gap ? fmt::format("rejects a batch from {}: it starts at sequence {} instead of {}",
                                  producer, event.sequence, event.expected)
                    : fmt::format("rejects a batch from {}: {}", producer, error)));
}

sim::Note words_of(ProduceOver const& event, sim::Who const& /*node_names*/)
{
    return leader_note(
        event.partition,
        fmt::format("completes the produce request ending at offset {} with {}; high watermark {}",
                    event.end.value, to_string(event.error), event.high_watermark.value),
        fmt::format("returns {} for the write ending at offset {}; only records before offset {} "
                    "are committed",
                    to_string(event.error), event.end.value, event.high_watermark.value));
}

sim::Note words_of(NotReplicatedInTime const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = fmt::format("an acks=all write ending at offset {} was not replicated in "
                                 "time: returns {}; the records stay in the log",
                                 event.end.value, to_string(event.error));
    note.plain = fmt::format("an acks=all write ending at offset {} was not replicated in time: "
                             "the producer receives {}, although the records stay in the log",
                             event.end.value, to_string(event.error));
    return note;
}

sim::Note words_of(UnansweredFailure const& /*event*/, sim::Who const& /*node_names*/)
{
    return std::string(
        "a produce request with acks=0 failed; closes the connection to notify the producer");
}

// -- Transactions

sim::Note words_of(TransactionMarked const& event, sim::Who const& /*node_names*/)
{
    return leader_note(
        event.partition,
        fmt::format("marks the transaction of {} as {}; coordinator epoch {}, last stable offset "
                    "{}, high watermark {}",
                    producer_epoch_text(event.producer), event.committed ? "committed" : "aborted",
                    event.coordinator_epoch, event.last_stable_offset.value,
                    event.high_watermark.value),
        fmt::format("writes a marker: the transaction of {} is {} in this partition",
                    producer_epoch_text(event.producer),
                    event.committed ? "committed" : "aborted"));
}

sim::Note words_of(TransactionEndedAgain const& event, sim::Who const& /*node_names*/)
{
    return leader_note(
        event.partition,
        fmt::format("truncation removed the transaction marker of producer {}: writes it again",
                    event.producer.value),
        fmt::format("rewrites the transaction marker of producer {}, which truncation had removed",
                    event.producer.value));
}

sim::Note words_of(AsksCoordinator const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = fmt::format(
        "a batch from {} would open a transaction in this partition: asks its coordinator {}",
        event.transactional_id,
        event.adds_partitions ? "to add the partition" : "to verify the partition");
    note.plain = fmt::format(
        "{} sends its first batch of a transaction to this partition; the broker asks "
        "the coordinator {}",
        event.transactional_id,
        event.adds_partitions ? "to add the partition to the transaction"
                              : "to verify that the partition belongs to the transaction");
    note.about.push_back(subject(Matter::Kind::transaction, event.transactional_id));
    return note;
}

sim::Note words_of(NotVouchedFor const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = fmt::format("the coordinator of {} fails to verify a batch from {}: {}",
                                 event.transactional_id, producer_epoch_text(event.producer),
                                 to_string(event.error));
    note.plain = fmt::format("rejects a batch from {}: the coordinator does not confirm that the "
                             "partition is in its transaction ({})",
                             event.transactional_id, to_string(event.error));
    note.about.push_back(subject(Matter::Kind::transaction, event.transactional_id));
    return note;
}

// -- Fetch

sim::Note words_of(FetchRefused const& event, sim::Who const& node_names)
{
    return leader_note(
        event.partition,
        fmt::format("rejects a fetch from {} at offset {} in epoch {}: {}; the local epoch is {} "
                    "and {} is the leader",
                    reader_name(event.reader, node_names), event.offset.value, event.epoch.value,
                    to_string(event.error), event.own_epoch.value,
                    leader_name_or_none(event.leader, node_names)),
        fmt::format("rejects a fetch from {} at offset {}: {}",
                    reader_name(event.reader, node_names), event.offset.value,
                    to_string(event.error)));
}

sim::Note words_of(FetchOfOldLife const& event, sim::Who const& node_names)
{
    return leader_note(
        event.partition,
        fmt::format("rejects a fetch from {} in broker epoch {}: it is registered in epoch {}",
                    name(event.reader, node_names), event.request_broker_epoch.value,
                    event.registered.value),
        fmt::format("rejects a fetch from {}: its broker epoch does not match its registration",
                    name(event.reader, node_names)));
}

sim::Note words_of(FetchDiverges const& event, sim::Who const& node_names)
{
    std::string const reader = reader_name(event.reader, node_names);
    return leader_note(
        event.partition,
        fmt::format("{} fetches offset {} after epoch {}, but local epoch {} ends at offset {}: "
                    "returns the diverging epoch",
                    reader, event.its_end.end_offset.value, event.its_end.epoch.value,
                    event.end_here.epoch.value, event.end_here.end_offset.value),
        fmt::format("tells {} that the records it {} diverge from the leader's log at offset {}",
                    reader, event.reader == no_broker ? "has read" : "has",
                    event.end_here.end_offset.value));
}

sim::Note words_of(SentToReplica const& event, sim::Who const& node_names)
{
    return leader_note(
        event.partition,
        fmt::format(
            "redirects a consumer in rack {} at offset {} to {}, whose log end offset is {}",
            event.rack, event.offset.value, name(event.to, node_names), event.its_end.value));
}

sim::Note words_of(SessionRefused const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("rejects a fetch in session {} at epoch {}: {}", event.session, event.epoch,
                       to_string(event.error));
}

sim::Note words_of(FetchParked const& event, sim::Who const& node_names)
{
    sim::Note note =
        fmt::format("has no new data for {} and its request is unchanged: parks the idle fetch",
                    reader_name(event.reader, node_names));
    note.plain = "";
    return note;
}

// -- Offsets

sim::Note words_of(EndOfEpochTold const& event, sim::Who const& /*node_names*/)
{
    return leader_note(
        event.partition,
        fmt::format("OffsetForLeaderEpoch for epoch {}: epoch {} ends at offset {}; local log end "
                    "offset {} in epoch {}",
                    event.asked.value, event.answer.epoch.value, event.answer.end_offset.value,
                    event.log_end.value, event.epoch.value),
        fmt::format("responds to a request for the end of epoch {}: epoch {} ends at offset {}",
                    event.asked.value, event.answer.epoch.value, event.answer.end_offset.value));
}

sim::Note words_of(EndUncertain const& event, sim::Who const& /*node_names*/)
{
    return leader_note(
        event.partition,
        fmt::format("the high watermark {} is below the start offset {} of epoch {}: "
                    "the latest offset is not available yet",
                    event.high_watermark.value, event.epoch_start.value, event.epoch.value),
        "cannot return the latest offset until it knows which records were committed "
        "before its election");
}

sim::Note words_of(OffsetByTime const& event, sim::Who const& /*node_names*/)
{
    using Answer = OffsetByTime::Answer;
    std::string text = event.asked ? fmt::format("ListOffsets for timestamp {}: ", *event.asked)
                                   : std::string("ListOffsets for the maximum timestamp: ");
    if (event.answer == Answer::told)
        text += fmt::format("offset {} has timestamp {}", event.found->value, event.found_time);
    else
        text +=
            fmt::format("{}, the high watermark is {}: {}",
                        event.found ? fmt::format("offset {} matches", event.found->value)
                                    : std::string("no record matches"),
                        event.high_watermark.value,
                        event.answer == Answer::none ? "returns no offset"
                                                     : "it may be stale, so the client must retry");
    return leader_note(event.partition, text);
}

// -- DeleteRecords

sim::Note words_of(DeletionRefused const& event, sim::Who const& /*node_names*/)
{
    std::string const reason =
        event.error == Error::policy_violation
            ? fmt::format("cleanup.policy is {}", event.compacts ? "compact" : "empty")
            : fmt::format("the high watermark is {}", event.high_watermark.value);
    return leader_note(event.partition,
                       fmt::format("rejects the deletion of records before offset {}: {}, {}",
                                   event.before.value, to_string(event.error), reason));
}

sim::Note words_of(RecordsDeleted const& event, sim::Who const& /*node_names*/)
{
    if (event.start == event.was)
        return leader_note(
            event.partition,
            fmt::format(
                "has no records to delete before offset {}: the log start offset is already {}",
                event.before.value, event.was.value));
    sim::Note note = leader_note(
        event.partition, fmt::format("deletes records before offset {} on request: the log "
                                     "start offset is {} (was {}), the high watermark is {}",
                                     event.before.value, event.start.value, event.was.value,
                                     event.high_watermark.value));
    note.decides = decided(Matter::Kind::log, event.partition);
    return note;
}

sim::Note words_of(DeletionWaits const& event, sim::Who const& node_names)
{
    std::string list;
    for (auto const& [replica, start] : event.for_them)
        list += fmt::format("{}{}, {}", list.empty() ? "" : "; ", name(replica, node_names),
                            start == no_offset
                                ? std::string("whose log start offset is unknown")
                                : fmt::format("whose log start offset is {}", start.value));
    return leader_note(event.partition, fmt::format("the low watermark is {}: waits for {}",
                                                    event.low_watermark.value, list));
}

sim::Note words_of(DeletionLate const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("a live replica did not reach log start offset {} in time: returns "
                       "REQUEST_TIMED_OUT; the records stay deleted",
                       event.before.value);
}

}  // namespace odradek::kafka::words
