#include "model/base/words/leader.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note on_leader(std::string const& partition, std::string_view text)
{
    return note_on(Matter::Kind::partition, partition, text);
}
sim::Note on_leader(std::string const& partition, std::string_view text, std::string_view plain)
{
    return note_on(Matter::Kind::partition, partition, text, plain);
}

std::string producer_epoch_text(ProducerEpoch const& is)
{
    return fmt::format("producer {} epoch {}", is.id.value, is.epoch);
}

std::string reader_name(BrokerId id, sim::Who const& who)
{
    return id == no_broker ? "a consumer" : name(id, who);
}

std::string leader_name_or_none(BrokerId id, sim::Who const& who)
{
    return id == no_broker ? "no broker" : name(id, who);
}

}  // namespace

// -- Produce

sim::Note words_of(NotTheLeader const& is, sim::Who const& who)
{
    std::string const leader = leader_name_or_none(is.leader, who);
    return on_leader(is.partition,
                     fmt::format("rejects a produce request: {} is the leader in epoch {}", leader,
                                 is.epoch.value),
                     fmt::format("rejects a produce request: {} is the leader in epoch {}", leader,
                                 is.epoch.value));
}

sim::Note words_of(TooFewInSync const& is, sim::Who const& who)
{
    return on_leader(
        is.partition,
        fmt::format("rejects an acks=all write: ISR {} is smaller than min.insync.replicas={}",
                    ids(is.in_sync), is.min_insync_replicas),
        fmt::format(
            "rejects writes with acks=all: only {} {} in sync, and min.insync.replicas is {}",
            names(is.in_sync, who), is.in_sync.size() == 1 ? "is" : "are", is.min_insync_replicas));
}

sim::Note words_of(ProducerReplaced const& is, sim::Who const& /*who*/)
{
    std::string const whose = producer_epoch_text(is.producer);
    return on_leader(is.partition,
                     fmt::format("rejects a batch from {}: the producer is fenced, {}", whose,
                                 to_string(is.error)),
                     fmt::format("rejects a batch from {}: a newer producer has fenced it", whose));
}

sim::Note words_of(NotAppended const& is, sim::Who const& /*who*/)
{
    enum class Sense : std::uint8_t { refused, there_already, marker_refused, marker_there };
    std::string const whose = producer_epoch_text(is.producer);
    std::string const error = to_string(is.error);
    if (is.is_marker && is.error == Error::none)
        return in_sense(
            Sense::marker_there,
            on_leader(is.partition, fmt::format("producer {} has no open transaction in epoch {}: "
                                                "the marker is already written",
                                                is.producer.id.value, is.producer.epoch)));
    if (is.error == Error::none)
        return in_sense(
            Sense::there_already,
            on_leader(
                is.partition,
                fmt::format(
                    "producer {} sent a duplicate of sequence {}, which is already at offset {}",
                    is.producer.id.value, is.sequence, is.is_at.value)));
    if (is.is_marker)
        return in_sense(
            Sense::marker_refused,
            on_leader(is.partition,
                      fmt::format("rejects the transaction marker for {}: {}", whose, error),
                      fmt::format("rejects the transaction marker for {}: {}", whose, error)));
    bool const has_gap = is.error == Error::out_of_order_sequence_number;
    return in_sense(
        Sense::refused,
        on_leader(
            is.partition,
            fmt::format("rejects a batch of {} bytes from {} sequence {} (expected {}): {}",
                        is.bytes, whose, is.sequence, is.expected, error),
            has_gap ? fmt::format("rejects a batch from {}: it starts at sequence {} instead of {}",
                                  whose, is.sequence, is.expected)
                    : fmt::format("rejects a batch from {}: {}", whose, error)));
}

sim::Note words_of(ProduceOver const& is, sim::Who const& /*who*/)
{
    return on_leader(
        is.partition,
        fmt::format("completes the produce request ending at offset {} with {}; high watermark {}",
                    is.end.value, to_string(is.error), is.high_watermark.value),
        fmt::format("returns {} for the write ending at offset {}; only records before offset {} "
                    "are committed",
                    to_string(is.error), is.end.value, is.high_watermark.value));
}

sim::Note words_of(NotReplicatedInTime const& is, sim::Who const& /*who*/)
{
    sim::Note note = fmt::format("an acks=all write ending at offset {} was not replicated in "
                                 "time: returns {}; the records stay in the log",
                                 is.end.value, to_string(is.error));
    note.plain = fmt::format("an acks=all write ending at offset {} was not replicated in time: "
                             "the producer receives {}, although the records stay in the log",
                             is.end.value, to_string(is.error));
    return note;
}

sim::Note words_of(UnansweredFailure const& /*is*/, sim::Who const& /*who*/)
{
    return std::string(
        "a produce request with acks=0 failed; closes the connection to notify the producer");
}

// -- Transactions

sim::Note words_of(TransactionMarked const& is, sim::Who const& /*who*/)
{
    return on_leader(
        is.partition,
        fmt::format("marks the transaction of {} as {}; coordinator epoch {}, last stable offset "
                    "{}, high watermark {}",
                    producer_epoch_text(is.producer), is.committed ? "committed" : "aborted",
                    is.coordinator_epoch, is.last_stable_offset.value, is.high_watermark.value),
        fmt::format("writes a marker: the transaction of {} is {} in this partition",
                    producer_epoch_text(is.producer), is.committed ? "committed" : "aborted"));
}

sim::Note words_of(TransactionEndedAgain const& is, sim::Who const& /*who*/)
{
    return on_leader(
        is.partition,
        fmt::format("truncation removed the transaction marker of producer {}: writes it again",
                    is.producer.value),
        fmt::format("rewrites the transaction marker of producer {}, which truncation had removed",
                    is.producer.value));
}

sim::Note words_of(AsksCoordinator const& is, sim::Who const& /*who*/)
{
    sim::Note note = fmt::format(
        "a batch from {} would open a transaction in this partition: asks its coordinator {}",
        is.transactional_id,
        is.adds_partitions ? "to add the partition" : "to verify the partition");
    note.plain =
        fmt::format("{} sends its first batch of a transaction to this partition; the broker asks "
                    "the coordinator {}",
                    is.transactional_id,
                    is.adds_partitions ? "to add the partition to the transaction"
                                       : "to verify that the partition belongs to the transaction");
    note.about.push_back(subject(Matter::Kind::transaction, is.transactional_id));
    return note;
}

sim::Note words_of(NotVouchedFor const& is, sim::Who const& /*who*/)
{
    sim::Note note =
        fmt::format("the coordinator of {} fails to verify a batch from {}: {}",
                    is.transactional_id, producer_epoch_text(is.producer), to_string(is.error));
    note.plain = fmt::format("rejects a batch from {}: the coordinator does not confirm that the "
                             "partition is in its transaction ({})",
                             is.transactional_id, to_string(is.error));
    note.about.push_back(subject(Matter::Kind::transaction, is.transactional_id));
    return note;
}

// -- Fetch

sim::Note words_of(FetchRefused const& is, sim::Who const& who)
{
    return on_leader(
        is.partition,
        fmt::format("rejects a fetch from {} at offset {} in epoch {}: {}; the local epoch is {} "
                    "and {} is the leader",
                    reader_name(is.reader, who), is.offset.value, is.epoch.value,
                    to_string(is.error), is.own_epoch.value, leader_name_or_none(is.leader, who)),
        fmt::format("rejects a fetch from {} at offset {}: {}", reader_name(is.reader, who),
                    is.offset.value, to_string(is.error)));
}

sim::Note words_of(FetchOfOldLife const& is, sim::Who const& who)
{
    return on_leader(
        is.partition,
        fmt::format("rejects a fetch from {} in broker epoch {}: it is registered in epoch {}",
                    name(is.reader, who), is.its_epoch.value, is.registered.value),
        fmt::format("rejects a fetch from {}: its broker epoch does not match its registration",
                    name(is.reader, who)));
}

sim::Note words_of(FetchDiverges const& is, sim::Who const& who)
{
    std::string const reader = reader_name(is.reader, who);
    return on_leader(
        is.partition,
        fmt::format("{} fetches offset {} after epoch {}, but local epoch {} ends at offset {}: "
                    "returns the diverging epoch",
                    reader, is.its_end.end_offset.value, is.its_end.epoch.value,
                    is.end_here.epoch.value, is.end_here.end_offset.value),
        fmt::format("tells {} that the records it {} diverge from the leader's log at offset {}",
                    reader, is.reader == no_broker ? "has read" : "has",
                    is.end_here.end_offset.value));
}

sim::Note words_of(SentToReplica const& is, sim::Who const& who)
{
    return on_leader(
        is.partition,
        fmt::format(
            "redirects a consumer in rack {} at offset {} to {}, whose log end offset is {}",
            is.rack, is.offset.value, name(is.to, who), is.its_end.value));
}

sim::Note words_of(SessionRefused const& is, sim::Who const& /*who*/)
{
    return fmt::format("rejects a fetch in session {} at epoch {}: {}", is.session, is.epoch,
                       to_string(is.error));
}

sim::Note words_of(FetchParked const& is, sim::Who const& who)
{
    sim::Note note =
        fmt::format("has no new data for {} and its request is unchanged: parks the idle fetch",
                    reader_name(is.reader, who));
    note.plain = "";
    return note;
}

// -- Offsets

sim::Note words_of(EndOfEpochTold const& is, sim::Who const& /*who*/)
{
    return on_leader(
        is.partition,
        fmt::format("OffsetForLeaderEpoch for epoch {}: epoch {} ends at offset {}; local log end "
                    "offset {} in epoch {}",
                    is.asked.value, is.answer.epoch.value, is.answer.end_offset.value,
                    is.log_end.value, is.epoch.value),
        fmt::format("responds to a request for the end of epoch {}: epoch {} ends at offset {}",
                    is.asked.value, is.answer.epoch.value, is.answer.end_offset.value));
}

sim::Note words_of(EndUncertain const& is, sim::Who const& /*who*/)
{
    return on_leader(is.partition,
                     fmt::format("the high watermark {} is below the start offset {} of epoch {}: "
                                 "the latest offset is not available yet",
                                 is.high_watermark.value, is.epoch_start.value, is.epoch.value),
                     "cannot return the latest offset until it knows which records were committed "
                     "before its election");
}

sim::Note words_of(OffsetByTime const& is, sim::Who const& /*who*/)
{
    using Answer = OffsetByTime::Answer;
    std::string text = is.asked ? fmt::format("ListOffsets for timestamp {}: ", *is.asked)
                                : std::string("ListOffsets for the maximum timestamp: ");
    if (is.answer == Answer::told)
        text += fmt::format("offset {} has timestamp {}", is.found->value, is.found_time);
    else
        text +=
            fmt::format("{}, the high watermark is {}: {}",
                        is.found ? fmt::format("offset {} matches", is.found->value)
                                 : std::string("no record matches"),
                        is.high_watermark.value,
                        is.answer == Answer::none ? "returns no offset"
                                                  : "it may be stale, so the client must retry");
    return on_leader(is.partition, text);
}

// -- DeleteRecords

sim::Note words_of(DeletionRefused const& is, sim::Who const& /*who*/)
{
    std::string const why =
        is.error == Error::policy_violation
            ? fmt::format("cleanup.policy is {}", is.compacts ? "compact" : "empty")
            : fmt::format("the high watermark is {}", is.high_watermark.value);
    return on_leader(is.partition,
                     fmt::format("rejects the deletion of records before offset {}: {}, {}",
                                 is.before.value, to_string(is.error), why));
}

sim::Note words_of(RecordsDeleted const& is, sim::Who const& /*who*/)
{
    if (is.start == is.was)
        return on_leader(
            is.partition,
            fmt::format(
                "has no records to delete before offset {}: the log start offset is already {}",
                is.before.value, is.was.value));
    sim::Note note =
        on_leader(is.partition, fmt::format("deletes records before offset {} on request: the log "
                                            "start offset is {} (was {}), the high watermark is {}",
                                            is.before.value, is.start.value, is.was.value,
                                            is.high_watermark.value));
    note.decides = decided(Matter::Kind::log, is.partition);
    return note;
}

sim::Note words_of(DeletionWaits const& is, sim::Who const& who)
{
    std::string list;
    for (auto const& [replica, start] : is.for_them)
        list += fmt::format("{}{}, {}", list.empty() ? "" : "; ", name(replica, who),
                            start == no_offset
                                ? std::string("whose log start offset is unknown")
                                : fmt::format("whose log start offset is {}", start.value));
    return on_leader(is.partition, fmt::format("the low watermark is {}: waits for {}",
                                               is.low_watermark.value, list));
}

sim::Note words_of(DeletionLate const& is, sim::Who const& /*who*/)
{
    return fmt::format("a live replica did not reach log start offset {} in time: returns "
                       "REQUEST_TIMED_OUT; the records stay deleted",
                       is.before.value);
}

}  // namespace odradek::kafka::words
