// Trace events of a broker's logs and log directories.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"
#include "sim/disk/disk.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// In all events, `partition` is a name such as "orders-0", and end offsets are exclusive.

// A log is loaded from disk at startup.
struct LogReadBack {
    std::string const& partition;
    std::size_t batches{0};
    Offset log_end;
    Offset high_watermark;
    std::optional<Offset> checkpointed;  // The high watermark in the checkpoint file.
    bool clean_shutdown{false};          // Recovery is then skipped.
    std::size_t recovered{0};            // The number of recovered segments.
    std::size_t segments{0};
    Offset recovery_point;
};
// Recovery truncates the log at invalid data.
struct TailDropped {
    enum class Found : std::uint8_t { nothing, torn_batch, offset_back, gap };
    std::string const& partition;
    Found found;
    std::int64_t bytes{0};
};
struct Truncates {
    enum class Why : std::uint8_t {
        // Truncation to the high watermark:
        leader_may_differ,
        no_epoch_known,
        leader_knows_no_epoch,
        // Truncation based on the leader's response:
        logs_part,   // The logs diverge at that offset.
        epoch_ends,  // The last epoch that may be common ends there; another request follows.
        // The fetch offset is out of range, and the leader's log ends or starts at that offset.
        leader_ends,
        leader_starts,
        first_batch_begins,
        // After an unclean election.
        transaction_undecided,
        remote_segment_ends,
    };
    std::string const& partition;
    Offset from;  // The previous log end offset.
    Offset to;
    Why why;
    Offset high_watermark;  // Before the truncation.
};

// A problem in a log, and how the broker handles it.
struct LogFinding {
    enum class What : std::uint8_t {
        append_refused,
        compaction_interrupted,
        gap,
        behind_gap,  // The segment follows discarded data, and is deleted.
        indexes_missing,
        ends_before_start,
        producers_torn,  // A producer snapshot is incomplete.
        epochs_malformed,
        aborted_not_in_index,
        cut_while_cleaned,  // The log was truncated during compaction.
        no_batch,           // The cleaner has found a corrupt batch.
    };
    What kind;
    std::string const& partition;
    Offset at{};
    Offset log_end{};
};

struct SegmentRolled {
    std::string const& partition;
    char const* why;
    Offset from;  // The base offset of the old segment.
    Offset to;
    std::uint64_t bytes{0};
};
struct SegmentDropped {
    std::string const& partition;
    Offset from;
    Offset to;
    std::uint64_t bytes{0};
    char const* why;
};

// -- Compaction

// The cleaner starts to compact a log.
struct Cleans {
    std::string const& partition;
    Offset from;
    Offset to;
    std::uint64_t dirty_bytes{0};
    std::uint64_t bytes{0};
    sim::Duration overdue;  // How long the oldest records are overdue.
};
// The cleaner has rewritten a group of segments.
struct SegmentsWrittenAnew {
    std::string const& partition;
    std::size_t segments{0};
    Offset from;
    Offset to;
    std::size_t batches{0};  // The retained batches.
    std::uint64_t bytes{0};
};
// The cleaner has finished. The `_left` fields count the retained data.
struct Cleaned {
    std::string const& partition;
    Offset from;
    Offset to;
    bool map_full{false};  // The cleaner's offset map is full.
    std::int64_t records_read{0};
    std::int64_t records_left{0};
    std::uint64_t bytes_read{0};
    std::uint64_t bytes_left{0};
    std::int64_t without_key{0};
};
// The cleaner checkpoint, `cleaned_to`, is outside the log, so the whole log is dirty again.
struct DirtyAgain {
    std::string const& partition;
    Offset cleaned_to;
    Offset start;
    Offset log_end;
};

// -- Directories. `path` is as in log.dirs, or empty for the only directory.
struct DirectoryFailed {
    enum class Why : std::uint8_t {
        disk_error,
        append_failed,
        log_unreadable,
        closed_log_touched,
        too_many_open_files,
        map_failed,
    };
    std::string const& path;
    Why why;
    sim::DiskError error{};               // With disk_error.
    std::vector<std::string> partitions;  // The replicas in the directory.
};
// A directory is unreadable and goes offline, or it gets no clean shutdown marker, because its logs
// were not flushed or never loaded.
struct DirectoryFinding {
    enum class What : std::uint8_t { unreadable, not_flushed, never_loaded };
    What kind;
    std::string const& path;
};

sim::Note words_of(LogReadBack const& event, sim::Who const& node_names);
sim::Note words_of(TailDropped const& event, sim::Who const& node_names);
sim::Note words_of(Truncates const& event, sim::Who const& node_names);
sim::Note words_of(LogFinding const& event, sim::Who const& node_names);
sim::Note words_of(SegmentRolled const& event, sim::Who const& node_names);
sim::Note words_of(SegmentDropped const& event, sim::Who const& node_names);
sim::Note words_of(Cleans const& event, sim::Who const& node_names);
sim::Note words_of(SegmentsWrittenAnew const& event, sim::Who const& node_names);
sim::Note words_of(Cleaned const& event, sim::Who const& node_names);
sim::Note words_of(DirtyAgain const& event, sim::Who const& node_names);
sim::Note words_of(DirectoryFailed const& event, sim::Who const& node_names);
sim::Note words_of(DirectoryFinding const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
