#include "model/base/words/tiered/remote_log.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"

namespace odradek::kafka::words {

static sim::Note on_tiered_log(std::string const& partition, std::string_view text)
{
    return note_on(Matter::Kind::partition, partition, text);
}

static std::string segment_step_text(RemoteSegmentStep const& is)
{
    using Kind = RemoteSegmentStep::Kind;
    std::string const segment = fmt::format("segment {}..{}", is.from.value, is.to.value - 1);
    switch (is.kind) {
    case Kind::uploading:
        return fmt::format("starts to upload {} ({} bytes) to the remote store", segment, is.bytes);
    case Kind::uploaded:
        return fmt::format("finishes the upload of {}", segment);
    case Kind::upload_failed:
        return fmt::format("fails to upload {}: {}", segment, is.reason);
    case Kind::deleting:
        return fmt::format("decides to delete remote {}; reason: {}", segment, is.reason);
    case Kind::deleted:
        return fmt::format("finishes the deletion of remote {}", segment);
    case Kind::delete_failed:
        break;
    }
    return fmt::format("fails to delete remote {}: {}", segment, is.reason);
}

sim::Note words_of(RemoteSegmentStep const& is, sim::Who const& /*who*/)
{
    return in_sense(is.kind, on_tiered_log(is.partition, segment_step_text(is)));
}

sim::Note words_of(TieredStartRaised const& is, sim::Who const& /*who*/)
{
    sim::Note note = on_tiered_log(
        is.partition, fmt::format("raises the log start offset from {} to {}; reason: {}",
                                  is.from.value, is.to.value, is.reason));
    note.decides = decided(Matter::Kind::log, is.partition);
    return note;
}

sim::Note words_of(HighestRemoteOffsetFound const& is, sim::Who const& /*who*/)
{
    return on_tiered_log(is.partition, fmt::format("treats the records up to offset {} as uploaded",
                                                   is.offset.value));
}

sim::Note words_of(RemoteSizeExceeded const& is, sim::Who const& /*who*/)
{
    return on_tiered_log(is.partition,
                         fmt::format("counts {} remote bytes and {} local bytes above offset {}, "
                                     "which exceeds retention.bytes ({})",
                                     is.remote_bytes, is.local_bytes, is.highest_remote.value,
                                     is.limit));
}

sim::Note words_of(RebuildFinished const& is, sim::Who const& /*who*/)
{
    return on_tiered_log(
        is.partition,
        fmt::format("has restored its leader epochs and producer state from the remote store; the "
                    "log starts at offset {}, and replication continues at {}",
                    is.log_start.value, is.log_end.value));
}

sim::Note words_of(RebuildFailed const& is, sim::Who const& /*who*/)
{
    return in_sense(
        is.log_emptied,
        on_tiered_log(is.partition,
                      fmt::format("cannot rebuild the replica from the remote store: {}{}",
                                  is.reason,
                                  is.log_emptied ? "; the log has already been emptied" : "")));
}

sim::Note words_of(RemoteReadEnded const& is, sim::Who const& /*who*/)
{
    std::string const text =
        is.problem.empty() ? fmt::format("reads {} bytes at offset {} from the remote store in {}",
                                         is.bytes, is.offset.value, to_string(is.duration))
                           : fmt::format("cannot read offset {} from the remote store: {}",
                                         is.offset.value, is.problem);
    return in_sense(is.problem.empty(), on_tiered_log(is.partition, text));
}

sim::Note words_of(RemoteMetadataLoaded const& is, sim::Who const& /*who*/)
{
    return on_tiered_log(
        is.partition, fmt::format("has loaded its remote log metadata in {}; remote segments: {}",
                                  to_string(is.duration), is.segments));
}

static std::string remote_problem_text(RemoteLogProblem is)
{
    switch (is) {
    case RemoteLogProblem::no_metadata_topic:
        return "cannot start the remote log metadata manager: __remote_log_metadata could not be "
               "created in time";
    case RemoteLogProblem::wrong_partition_count:
        return "cannot start the remote log metadata manager: __remote_log_metadata does not have "
               "the configured number of partitions";
    case RemoteLogProblem::no_end_offsets:
        return "cannot look up the end offsets of __remote_log_metadata; retries in 5 min";
    case RemoteLogProblem::metadata_blocked:
        return "stops applying cluster metadata until a replica rebuild or the deletion of a "
               "remote log ends";
    case RemoteLogProblem::deletion_not_ready:
        break;
    }
    return "skips the deletion of a remote log, because its remote log metadata is not loaded";
}

sim::Note words_of(RemoteLogProblem is, sim::Who const& /*who*/)
{
    return in_sense(is, remote_problem_text(is));
}

}  // namespace odradek::kafka::words
