#include "model/base/words/tiered/remote_log.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"

namespace odradek::kafka::words {

static sim::Note tiered_log_note(std::string const& partition, std::string_view text)
{
    return note_on(Matter::Kind::partition, partition, text);
}

static std::string segment_step_text(RemoteSegmentStep const& event)
{
    using Kind = RemoteSegmentStep::Kind;
    std::string const segment = fmt::format("segment {}..{}", event.from.value, event.to.value - 1);
    switch (event.kind) {
    case Kind::uploading:
        return fmt::format("starts to upload {} ({} bytes) to the remote store", segment,
                           event.bytes);
    case Kind::uploaded:
        return fmt::format("finishes the upload of {}", segment);
    case Kind::upload_failed:
        return fmt::format("fails to upload {}: {}", segment, event.reason);
    case Kind::deleting:
        return fmt::format("decides to delete remote {}; reason: {}", segment, event.reason);
    case Kind::deleted:
        return fmt::format("finishes the deletion of remote {}", segment);
    case Kind::delete_failed:
        break;
    }
    return fmt::format("fails to delete remote {}: {}", segment, event.reason);
}

sim::Note words_of(RemoteSegmentStep const& event, sim::Who const& /*node_names*/)
{
    return with_variant(event.kind, tiered_log_note(event.partition, segment_step_text(event)));
}

sim::Note words_of(TieredStartRaised const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = tiered_log_note(
        event.partition, fmt::format("raises the log start offset from {} to {}; reason: {}",
                                     event.from.value, event.to.value, event.reason));
    note.decides = decided(Matter::Kind::log, event.partition);
    return note;
}

sim::Note words_of(HighestRemoteOffsetFound const& event, sim::Who const& /*node_names*/)
{
    return tiered_log_note(
        event.partition,
        fmt::format("treats the records up to offset {} as uploaded", event.offset.value));
}

sim::Note words_of(RemoteSizeExceeded const& event, sim::Who const& /*node_names*/)
{
    return tiered_log_note(event.partition,
                           fmt::format("counts {} remote bytes and {} local bytes above offset {}, "
                                       "which exceeds retention.bytes ({})",
                                       event.remote_bytes, event.local_bytes,
                                       event.highest_remote.value, event.limit));
}

sim::Note words_of(RebuildFinished const& event, sim::Who const& /*node_names*/)
{
    return tiered_log_note(
        event.partition,
        fmt::format("has restored its leader epochs and producer state from the remote store; the "
                    "log starts at offset {}, and replication continues at {}",
                    event.log_start.value, event.log_end.value));
}

sim::Note words_of(RebuildFailed const& event, sim::Who const& /*node_names*/)
{
    return with_variant(
        event.log_emptied,
        tiered_log_note(
            event.partition,
            fmt::format("cannot rebuild the replica from the remote store: {}{}", event.reason,
                        event.log_emptied ? "; the log has already been emptied" : "")));
}

sim::Note words_of(RemoteReadEnded const& event, sim::Who const& /*node_names*/)
{
    std::string const text =
        event.problem.empty()
            ? fmt::format("reads {} bytes at offset {} from the remote store in {}", event.bytes,
                          event.offset.value, to_string(event.duration))
            : fmt::format("cannot read offset {} from the remote store: {}", event.offset.value,
                          event.problem);
    return with_variant(event.problem.empty(), tiered_log_note(event.partition, text));
}

sim::Note words_of(RemoteMetadataLoaded const& event, sim::Who const& /*node_names*/)
{
    return tiered_log_note(
        event.partition,
        fmt::format("has loaded its remote log metadata in {}; remote segments: {}",
                    to_string(event.duration), event.segments));
}

static std::string remote_problem_text(RemoteLogProblem problem)
{
    switch (problem) {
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

sim::Note words_of(RemoteLogProblem problem, sim::Who const& /*node_names*/)
{
    return with_variant(problem, remote_problem_text(problem));
}

}  // namespace odradek::kafka::words
