// Trace events of tiered storage.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

struct RemoteSegmentStep {
    enum class Kind : std::uint8_t {
        uploading,
        uploaded,
        upload_failed,
        deleting,
        deleted,
        delete_failed
    };
    Kind kind{};
    std::string const& partition;
    Offset from;
    Offset to;
    std::uint64_t bytes{0};
    std::string_view reason{};
};
sim::Note words_of(RemoteSegmentStep const& event, sim::Who const& node_names);

struct TieredStartRaised {
    std::string const& partition;
    Offset from;
    Offset to;
    std::string_view reason;
};
sim::Note words_of(TieredStartRaised const& event, sim::Who const& node_names);

struct HighestRemoteOffsetFound {
    std::string const& partition;
    Offset offset;
};
sim::Note words_of(HighestRemoteOffsetFound const& event, sim::Who const& node_names);

struct RemoteSizeExceeded {
    std::string const& partition;
    std::int64_t remote_bytes{0};
    std::int64_t local_bytes{0};
    Offset highest_remote;
    std::int64_t limit{0};
};
sim::Note words_of(RemoteSizeExceeded const& event, sim::Who const& node_names);

struct RebuildFinished {
    std::string const& partition;
    Offset log_start;
    Offset log_end;
};
sim::Note words_of(RebuildFinished const& event, sim::Who const& node_names);

struct RebuildFailed {
    std::string const& partition;
    std::string_view reason;
    bool log_emptied{false};
};
sim::Note words_of(RebuildFailed const& event, sim::Who const& node_names);

struct RemoteReadEnded {
    std::string const& partition;
    Offset offset;
    std::uint64_t bytes{0};
    sim::Duration duration;
    std::string_view problem;  // Empty after a success.
};
sim::Note words_of(RemoteReadEnded const& event, sim::Who const& node_names);

struct RemoteMetadataLoaded {
    std::string const& partition;
    std::size_t segments{0};
    sim::Duration duration;
};
sim::Note words_of(RemoteMetadataLoaded const& event, sim::Who const& node_names);

enum class RemoteLogProblem : std::uint8_t {
    no_metadata_topic,
    wrong_partition_count,
    no_end_offsets,
    metadata_blocked,
    deletion_not_ready
};
sim::Note words_of(RemoteLogProblem problem, sim::Who const& node_names);

}  // namespace odradek::kafka::words
