#include "model/base/words/log.h"

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note log_note(std::string const& partition, std::string_view text)
{
    return note_on(Matter::Kind::partition, partition, text);
}
sim::Note log_note(std::string const& partition, std::string_view text, std::string_view plain)
{
    return note_on(Matter::Kind::partition, partition, text, plain);
}

std::string directory_name(std::string const& path)
{
    return path.empty() ? "the log directory" : path;
}

char const* text_of(TailDropped::Found found)
{
    using Found = TailDropped::Found;
    switch (found) {
    case Found::nothing:
        return "nothing";
    case Found::torn_batch:
        return "a partially written batch";
    case Found::offset_back:
        return "an out-of-order offset";
    case Found::gap:
        return "an offset gap";
    }
    return "?";
}

char const* text_of(Truncates::Why reason)
{
    using Why = Truncates::Why;
    switch (reason) {
    case Why::leader_may_differ:
        return "the leader may have different records above that offset";
    case Why::no_epoch_known:
        return "the records above that offset have no known epoch";
    case Why::leader_knows_no_epoch:
        return "the leader does not know this replica's latest epoch";
    case Why::logs_part:
        return "the log diverges from the leader's at that offset";
    case Why::epoch_ends:
        return "the largest local epoch below the leader's ends there, so another request follows";
    case Why::leader_ends:
        return "the fetch offset is out of range, and the leader's log ends there";
    case Why::leader_starts:
        return "the fetch offset is out of range, and the leader's log starts there";
    case Why::first_batch_begins:
        return "the leader's first batch begins there";
    case Why::remote_segment_ends:
        return "the earlier records are in the remote store";
    case Why::transaction_undecided:
        return "after an unclean election, the outcome of the transaction that starts there is "
               "unknown";
    }
    return "?";
}

// The reason for a truncation, worded for non-experts.
char const* plain_text_of(Truncates::Why reason)
{
    using Why = Truncates::Why;
    switch (reason) {
    case Why::leader_may_differ:
    case Why::no_epoch_known:
    case Why::leader_knows_no_epoch:
        return "its high watermark, because the leader may have different records after it";
    case Why::logs_part:
        return "where it diverges from the leader's log";
    case Why::epoch_ends:
        return "where it may diverge from the leader's log";
    case Why::leader_ends:
        return "where the leader's log ends";
    case Why::leader_starts:
        return "where the leader's log starts";
    case Why::first_batch_begins:
        return "where the leader's first batch begins";
    case Why::remote_segment_ends:
        return "after the records that it leaves in the remote store";
    case Why::transaction_undecided:
        return "the start of a transaction whose outcome it may have missed, because its election "
               "was unclean";
    }
    return "?";
}

char const* text_of(DirectoryFailed const& event)
{
    using Why = DirectoryFailed::Why;
    switch (event.why) {
    case Why::disk_error:
        return to_string(event.error);
    case Why::append_failed:
        return "an append has failed";
    case Why::log_unreadable:
        return "one of its logs cannot be opened";
    case Why::closed_log_touched:
        return "retention accessed a closed segment";
    case Why::too_many_open_files:
        return "Too many open files";
    case Why::map_failed:
        return "java.io.IOException: Map failed";
    }
    return "?";
}

std::string log_finding_text(LogFinding const& event)
{
    using What = LogFinding::What;
    switch (event.kind) {
    case What::append_refused:
        return fmt::format("the write at offset {} failed; the log continues from that offset",
                           event.at.value);
    case What::compaction_interrupted:
        return "completes an interrupted compaction: the fully written new segments replace the "
               "original ones";
    case What::gap:
        return fmt::format(
            "the segment at offset {} does not follow the previous segment, which ends at {}",
            event.at.value, event.log_end.value);
    case What::behind_gap:
        return fmt::format("deletes the segment at offset {} because it follows discarded data",
                           event.at.value);
    case What::indexes_missing:
        return fmt::format("rebuilds the missing or corrupt indexes of the segment at offset {}",
                           event.at.value);
    case What::ends_before_start:
        return fmt::format("deletes the whole log: log end offset {} is below log start offset {}",
                           event.log_end.value, event.at.value);
    case What::producers_torn:
        return fmt::format("deletes the incomplete producer snapshot at offset {}", event.at.value);
    case What::epochs_malformed:
        return "its leader-epoch-checkpoint is malformed";
    case What::aborted_not_in_index:
        return "an aborted transaction is missing from the transaction index, and the log ends "
               "before its marker";
    case What::cut_while_cleaned:
        return "aborts compaction because the log was truncated";
    case What::no_batch:
        return "marks the log as uncleanable because it contains a corrupt batch";
    }
    return {};
}

}  // namespace

sim::Note words_of(LogReadBack const& event, sim::Who const& /*node_names*/)
{
    std::string const checkpoint = event.checkpointed
                                       ? fmt::format("checkpointed {}", event.checkpointed->value)
                                       : "no checkpoint";
    std::string const recovered =
        event.clean_shutdown
            ? std::string("no recovery needed")
            : fmt::format("{} of {} segments recovered from recovery point {}", event.recovered,
                          event.segments, event.recovery_point.value);
    std::string plain =
        fmt::format("loads its log from disk: the log end offset is {}", event.log_end.value);
    if (event.recovery_point > event.log_end)
        plain += fmt::format(", although its recovery point is {}", event.recovery_point.value);
    sim::Note note = log_note(
        event.partition,
        fmt::format("loads {} batches after {} shutdown: log end {}, high watermark {} ({}); {}",
                    event.batches, event.clean_shutdown ? "a clean" : "an unclean",
                    event.log_end.value, event.high_watermark.value, checkpoint, recovered),
        plain);
    note.decides = decided(Matter::Kind::log, event.partition);
    return note;
}

sim::Note words_of(TailDropped const& event, sim::Who const& /*node_names*/)
{
    return log_note(event.partition,
                    fmt::format("finds {} and truncates the log there, discarding {} bytes",
                                text_of(event.found), event.bytes));
}

sim::Note words_of(Truncates const& event, sim::Who const& /*node_names*/)
{
    using Why = Truncates::Why;
    bool const at_watermark = event.why == Why::leader_may_differ ||
                              event.why == Why::no_epoch_known ||
                              event.why == Why::leader_knows_no_epoch;
    std::string plain =
        event.to > event.from
            ? fmt::format("discards its whole log, which ends at offset {}, and restarts at {}, {}",
                          event.from.value, event.to.value, plain_text_of(event.why))
            : fmt::format("truncates its log from offset {} to {}, {}", event.from.value,
                          event.to.value, plain_text_of(event.why));
    if (event.to <= event.from && !at_watermark)
        plain += fmt::format("; its high watermark was {}", event.high_watermark.value);
    sim::Note note = log_note(event.partition,
                              fmt::format("truncates from {} to {}: {}; the high watermark was {}",
                                          event.from.value, event.to.value, text_of(event.why),
                                          event.high_watermark.value),
                              plain);
    note.decides = decided(Matter::Kind::log, event.partition);
    return note;
}

sim::Note words_of(LogFinding const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = log_note(event.partition, log_finding_text(event));
    if (event.kind == LogFinding::What::append_refused)
        note.decides = decided(Matter::Kind::log, event.partition);
    return with_variant(event.kind, note);
}

sim::Note words_of(SegmentRolled const& event, sim::Who const& /*node_names*/)
{
    return log_note(event.partition,
                    fmt::format("rolls a new segment at offset {} because of {}; the "
                                "previous one starts at {} and has {} bytes",
                                event.to.value, event.why, event.from.value, event.bytes));
}

sim::Note words_of(SegmentDropped const& event, sim::Who const& /*node_names*/)
{
    sim::Note note =
        log_note(event.partition,
                 fmt::format("deletes the segment from offset {} to {} ({} bytes); reason: {}",
                             event.from.value, event.to.value, event.bytes, event.why));
    note.decides = decided(Matter::Kind::log, event.partition);
    return note;
}

// -- Compaction

sim::Note words_of(Cleans const& event, sim::Who const& /*node_names*/)
{
    std::string const overdue = event.overdue > sim::Duration{}
                                    ? ", and the oldest are overdue by " + brief(event.overdue)
                                    : std::string{};
    return log_note(
        event.partition,
        fmt::format("compacts offsets {} to {}: {} of {} bytes are dirty{}", event.from.value,
                    event.to.value, event.dirty_bytes, event.bytes, overdue),
        fmt::format(
            "compacts its log from offset {} to {}: {} of {} bytes have not been compacted yet{}",
            event.from.value, event.to.value, event.dirty_bytes, event.bytes, overdue));
}

sim::Note words_of(SegmentsWrittenAnew const& event, sim::Who const& /*node_names*/)
{
    std::string const segments =
        event.segments == 1 ? "the segment" : fmt::format("{} segments", event.segments);
    sim::Note note =
        log_note(event.partition,
                 fmt::format("{} from offset {} to {} {} rewritten: {} batches and {} bytes remain",
                             segments, event.from.value, event.to.value,
                             event.segments == 1 ? "is" : "are", event.batches, event.bytes));
    note.decides = decided(Matter::Kind::log, event.partition);
    return note;
}

sim::Note words_of(Cleaned const& event, sim::Who const& /*node_names*/)
{
    std::string text = fmt::format(
        "compacted offsets {} to {}{}: retained {} of {} records, {} of {} bytes", event.from.value,
        event.to.value, event.map_full ? " (the offset map was full)" : "", event.records_left,
        event.records_read, event.bytes_left, event.bytes_read);
    if (event.without_key != 0)
        text += fmt::format("; {} had no key", event.without_key);
    return log_note(event.partition, text);
}

sim::Note words_of(DirtyAgain const& event, sim::Who const& /*node_names*/)
{
    return log_note(event.partition,
                    fmt::format("cleaner checkpoint {} is outside the log (offsets {} "
                                "to {}): the whole log is dirty again",
                                event.cleaned_to.value, event.start.value, event.log_end.value));
}

// -- Directories

sim::Note words_of(DirectoryFailed const& event, sim::Who const& /*node_names*/)
{
    sim::Note note =
        fmt::format("{} has failed ({}) and goes offline with {} replicas",
                    directory_name(event.path), text_of(event), event.partitions.size());
    note.plain =
        fmt::format("{} has failed ({}): until this broker restarts, it cannot read or write {}",
                    directory_name(event.path), text_of(event),
                    event.partitions.empty() ? "anything in it"
                                             : "its replicas of " + listed(event.partitions, 5));
    for (std::string const& partition : event.partitions)
        note.about.push_back(subject(Matter::Kind::partition, partition));
    return note;
}

sim::Note words_of(DirectoryFinding const& event, sim::Who const& /*node_names*/)
{
    using What = DirectoryFinding::What;
    return directory_name(event.path) +
           (event.kind == What::unreadable ? " cannot be read and goes offline"
            : event.kind == What::not_flushed
                ? ": the clean shutdown marker is not written, because "
                  "some logs could not be flushed"
                : ": the clean shutdown marker is not written, because "
                  "the logs have not been loaded since startup");
}

}  // namespace odradek::kafka::words
