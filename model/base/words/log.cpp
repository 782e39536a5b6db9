#include "model/base/words/log.h"

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note on_log(std::string const& partition, std::string_view text)
{
    return note_on(Matter::Kind::partition, partition, text);
}
sim::Note on_log(std::string const& partition, std::string_view text, std::string_view plain)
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

char const* text_of(Truncates::Why why)
{
    using Why = Truncates::Why;
    switch (why) {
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
char const* plain_text_of(Truncates::Why why)
{
    using Why = Truncates::Why;
    switch (why) {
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

char const* text_of(DirectoryFailed const& is)
{
    using Why = DirectoryFailed::Why;
    switch (is.why) {
    case Why::disk_error:
        return to_string(is.error);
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

std::string log_finding_text(LogFinding const& is)
{
    using What = LogFinding::What;
    switch (is.what) {
    case What::append_refused:
        return fmt::format("the write at offset {} failed; the log continues from that offset",
                           is.at.value);
    case What::compaction_interrupted:
        return "completes an interrupted compaction: the fully written new segments replace the "
               "original ones";
    case What::gap:
        return fmt::format(
            "the segment at offset {} does not follow the previous segment, which ends at {}",
            is.at.value, is.log_end.value);
    case What::behind_gap:
        return fmt::format("deletes the segment at offset {} because it follows discarded data",
                           is.at.value);
    case What::indexes_missing:
        return fmt::format("rebuilds the missing or corrupt indexes of the segment at offset {}",
                           is.at.value);
    case What::ends_before_start:
        return fmt::format("deletes the whole log: log end offset {} is below log start offset {}",
                           is.log_end.value, is.at.value);
    case What::producers_torn:
        return fmt::format("deletes the incomplete producer snapshot at offset {}", is.at.value);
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

sim::Note words_of(LogReadBack const& is, sim::Who const& /*who*/)
{
    std::string const known =
        is.checkpointed ? fmt::format("checkpointed {}", is.checkpointed->value) : "no checkpoint";
    std::string const recovered =
        is.clean_shutdown ? std::string("no recovery needed")
                          : fmt::format("{} of {} segments recovered from recovery point {}",
                                        is.recovered, is.segments, is.recovery_point.value);
    std::string plain =
        fmt::format("loads its log from disk: the log end offset is {}", is.log_end.value);
    if (is.recovery_point > is.log_end)
        plain += fmt::format(", although its recovery point is {}", is.recovery_point.value);
    sim::Note note = on_log(
        is.partition,
        fmt::format("loads {} batches after {} shutdown: log end {}, high watermark {} ({}); {}",
                    is.batches, is.clean_shutdown ? "a clean" : "an unclean", is.log_end.value,
                    is.high_watermark.value, known, recovered),
        plain);
    note.decides = decided(Matter::Kind::log, is.partition);
    return note;
}

sim::Note words_of(TailDropped const& is, sim::Who const& /*who*/)
{
    return on_log(is.partition,
                  fmt::format("finds {} and truncates the log there, discarding {} bytes",
                              text_of(is.found), is.bytes));
}

sim::Note words_of(Truncates const& is, sim::Who const& /*who*/)
{
    using Why = Truncates::Why;
    bool const at_watermark = is.why == Why::leader_may_differ || is.why == Why::no_epoch_known ||
                              is.why == Why::leader_knows_no_epoch;
    std::string plain =
        is.to > is.from
            ? fmt::format("discards its whole log, which ends at offset {}, and restarts at {}, {}",
                          is.from.value, is.to.value, plain_text_of(is.why))
            : fmt::format("truncates its log from offset {} to {}, {}", is.from.value, is.to.value,
                          plain_text_of(is.why));
    if (is.to <= is.from && !at_watermark)
        plain += fmt::format("; its high watermark was {}", is.high_watermark.value);
    sim::Note note =
        on_log(is.partition,
               fmt::format("truncates from {} to {}: {}; the high watermark was {}", is.from.value,
                           is.to.value, text_of(is.why), is.high_watermark.value),
               plain);
    note.decides = decided(Matter::Kind::log, is.partition);
    return note;
}

sim::Note words_of(LogFinding const& is, sim::Who const& /*who*/)
{
    sim::Note note = on_log(is.partition, log_finding_text(is));
    if (is.what == LogFinding::What::append_refused)
        note.decides = decided(Matter::Kind::log, is.partition);
    return in_sense(is.what, note);
}

sim::Note words_of(SegmentRolled const& is, sim::Who const& /*who*/)
{
    return on_log(is.partition, fmt::format("rolls a new segment at offset {} because of {}; the "
                                            "previous one starts at {} and has {} bytes",
                                            is.to.value, is.why, is.from.value, is.bytes));
}

sim::Note words_of(SegmentDropped const& is, sim::Who const& /*who*/)
{
    sim::Note note = on_log(
        is.partition, fmt::format("deletes the segment from offset {} to {} ({} bytes); reason: {}",
                                  is.from.value, is.to.value, is.bytes, is.why));
    note.decides = decided(Matter::Kind::log, is.partition);
    return note;
}

// -- Compaction

sim::Note words_of(Cleans const& is, sim::Who const& /*who*/)
{
    std::string const overdue = is.overdue > sim::Duration{}
                                    ? ", and the oldest are overdue by " + brief(is.overdue)
                                    : std::string{};
    return on_log(
        is.partition,
        fmt::format("compacts offsets {} to {}: {} of {} bytes are dirty{}", is.from.value,
                    is.to.value, is.dirty_bytes, is.bytes, overdue),
        fmt::format(
            "compacts its log from offset {} to {}: {} of {} bytes have not been compacted yet{}",
            is.from.value, is.to.value, is.dirty_bytes, is.bytes, overdue));
}

sim::Note words_of(SegmentsWrittenAnew const& is, sim::Who const& /*who*/)
{
    std::string const which =
        is.segments == 1 ? "the segment" : fmt::format("{} segments", is.segments);
    sim::Note note =
        on_log(is.partition,
               fmt::format("{} from offset {} to {} {} rewritten: {} batches and {} bytes remain",
                           which, is.from.value, is.to.value, is.segments == 1 ? "is" : "are",
                           is.batches, is.bytes));
    note.decides = decided(Matter::Kind::log, is.partition);
    return note;
}

sim::Note words_of(Cleaned const& is, sim::Who const& /*who*/)
{
    std::string text =
        fmt::format("compacted offsets {} to {}{}: retained {} of {} records, {} of {} bytes",
                    is.from.value, is.to.value, is.map_full ? " (the offset map was full)" : "",
                    is.records_left, is.records_read, is.bytes_left, is.bytes_read);
    if (is.without_key != 0)
        text += fmt::format("; {} had no key", is.without_key);
    return on_log(is.partition, text);
}

sim::Note words_of(DirtyAgain const& is, sim::Who const& /*who*/)
{
    return on_log(is.partition, fmt::format("cleaner checkpoint {} is outside the log (offsets {} "
                                            "to {}): the whole log is dirty again",
                                            is.cleaned_to.value, is.start.value, is.log_end.value));
}

// -- Directories

sim::Note words_of(DirectoryFailed const& is, sim::Who const& /*who*/)
{
    sim::Note note = fmt::format("{} has failed ({}) and goes offline with {} replicas",
                                 directory_name(is.path), text_of(is), is.partitions.size());
    note.plain = fmt::format(
        "{} has failed ({}): until this broker restarts, it cannot read or write {}",
        directory_name(is.path), text_of(is),
        is.partitions.empty() ? "anything in it" : "its replicas of " + listed(is.partitions, 5));
    for (std::string const& partition : is.partitions)
        note.about.push_back(subject(Matter::Kind::partition, partition));
    return note;
}

sim::Note words_of(DirectoryFinding const& is, sim::Who const& /*who*/)
{
    using What = DirectoryFinding::What;
    return directory_name(is.path) +
           (is.what == What::unreadable    ? " cannot be read and goes offline"
            : is.what == What::not_flushed ? ": the clean shutdown marker is not written, because "
                                             "some logs could not be flushed"
                                           : ": the clean shutdown marker is not written, because "
                                             "the logs have not been loaded since startup");
}

}  // namespace odradek::kafka::words
