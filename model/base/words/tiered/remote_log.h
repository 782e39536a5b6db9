// Story lines of tiered storage.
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
sim::Note words_of(RemoteSegmentStep const& is, sim::Who const& who);

struct TieredStartRaised {
    std::string const& partition;
    Offset from;
    Offset to;
    std::string_view reason;
};
sim::Note words_of(TieredStartRaised const& is, sim::Who const& who);

struct HighestRemoteOffsetFound {
    std::string const& partition;
    Offset offset;
};
sim::Note words_of(HighestRemoteOffsetFound const& is, sim::Who const& who);

struct RemoteSizeExceeded {
    std::string const& partition;
    std::int64_t remote_bytes{0};
    std::int64_t local_bytes{0};
    Offset highest_remote;
    std::int64_t limit{0};
};
sim::Note words_of(RemoteSizeExceeded const& is, sim::Who const& who);

struct RebuildFinished {
    std::string const& partition;
    Offset log_start;
    Offset log_end;
};
sim::Note words_of(RebuildFinished const& is, sim::Who const& who);

struct RebuildFailed {
    std::string const& partition;
    std::string_view reason;
    bool log_emptied{false};
};
sim::Note words_of(RebuildFailed const& is, sim::Who const& who);

struct RemoteReadEnded {
    std::string const& partition;
    Offset offset;
    std::uint64_t bytes{0};
    sim::Duration duration;
    std::string_view problem;  // Empty after a success.
};
sim::Note words_of(RemoteReadEnded const& is, sim::Who const& who);

struct RemoteMetadataLoaded {
    std::string const& partition;
    std::size_t segments{0};
    sim::Duration duration;
};
sim::Note words_of(RemoteMetadataLoaded const& is, sim::Who const& who);

enum class RemoteLogProblem : std::uint8_t {
    no_metadata_topic,
    wrong_partition_count,
    no_end_offsets,
    metadata_blocked,
    deletion_not_ready
};
sim::Note words_of(RemoteLogProblem is, sim::Who const& who);

}  // namespace odradek::kafka::words
