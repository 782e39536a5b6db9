// One attempt to upload a segment, including the cleanup after a failure.
// Source: RLMCopyTask.copyLogSegment.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "model/kafka/broker/tiered/segment_deletion.h"

namespace odradek::kafka::tiered {

// The objects of a closed segment; null if the leader epoch cache has no epoch for it.
SegmentObjectsRef collect_objects(Env const& env, Partition const& partition, std::size_t index,
                                  RemoteSegmentId id);

// The index of the closed local segment with that base offset, if there is one.
std::optional<std::size_t> find_closed_segment(Log const& log, Offset base);

class SegmentUpload {
public:
    SegmentUpload(TaskContext const& at, SegmentObjectsRef objects);
    Progress poll(TaskContext const& at, Log const& log);
    void cancel(TaskContext const& at);

    RemoteSegmentRef const& segment() const { return objects_->metadata; }
    bool writes_metadata() const { return stage_ == Stage::starting || stage_ == Stage::finishing; }
    bool has_failed() const { return stage_ == Stage::cleaning_up; }

private:
    enum class Stage : std::uint8_t { starting, sending, finishing, cleaning_up };

    Progress send_part(TaskContext const& at, Log const& log);
    Progress on_response(TaskContext const& at, Log const& log, StoreStatus status);
    void report_failure(TaskContext const& at, std::string_view reason) const;

    SegmentObjectsRef objects_;
    Stage stage_{Stage::starting};
    std::uint64_t sent_bytes_{0};
    WriteId write_;
    CallId call_{no_call};
    std::optional<SegmentDeletion> cleanup_;
};

}  // namespace odradek::kafka::tiered
