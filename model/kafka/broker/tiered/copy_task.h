// A leader's periodic upload of closed, stable segments. Sources: RLMCopyTask; KIP-956, KIP-1241.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/kafka/broker/tiered/segment_upload.h"
#include "model/kafka/replica/replication_quota.h"

namespace odradek::kafka::tiered {

// The current activity of a copy task, or the outcome of its last run. `none`: there is no task.
// `not_ready`: the remote log metadata is not loaded. `delayed`: remote.copy.lag.* defers the
// upload.
enum class CopyStatus : std::uint8_t {
    none,
    idle,
    not_ready,
    no_thread,
    quota,
    metadata_write,
    uploading,
    failed,
    delayed
};

// Shared by the copy tasks of a broker.
struct CopyResources {
    ReplicationQuota quota;
    std::uint32_t attempts{0};  // Counts the uploads, to give each a unique segment ID.
};

class CopyTask {
public:
    // Starts a run, which poll() continues until it returns false.
    void begin(TaskContext const& at, Partition& partition);
    bool poll(TaskContext const& at, Partition& partition, CopyResources& shared);
    void cancel(TaskContext const& at);

    CopyStatus status() const;
    RemoteSegmentRef current_segment() const
    {
        return upload_ ? upload_->segment() : RemoteSegmentRef{};
    }

private:
    void choose_segments(TaskContext const& at, Partition const& partition);
    bool quota_allows(TaskContext const& at, ReplicationQuota& quota);

    std::optional<Offset> copied_;  // Inclusive. The first run looks it up.
    std::uint32_t directory_{0};
    std::vector<Offset> candidates_;  // Base offsets; the next one is last.
    std::optional<SegmentUpload> upload_;
    Instant quota_check_;
    CopyStatus outcome_{CopyStatus::idle};
};

}  // namespace odradek::kafka::tiered
