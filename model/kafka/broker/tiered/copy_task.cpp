#include "model/kafka/broker/tiered/copy_task.h"

#include <algorithm>
#include <utility>

#include "model/base/switches/rules/tiered.h"
#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka::tiered {

// KIP-1241. A lag of -1 stands for the local retention.
static bool is_due_for_upload(TopicConfig const& topic, Duration age, std::int64_t bytes_after)
{
    std::int64_t const lag_ms =
        topic.remote_copy_lag_ms == -1 ? topic.local_retention().ms() : topic.remote_copy_lag_ms;
    std::int64_t const lag_bytes = topic.remote_copy_lag_bytes == -1 ? topic.local_retention_size()
                                                                     : topic.remote_copy_lag_bytes;
    bool const by_time = lag_ms != Duration::forever().ms();
    return (by_time && (age < Duration{} || age.ms() >= lag_ms)) ||
           (lag_bytes >= 0 && bytes_after >= lag_bytes);
}

void CopyTask::begin(TaskContext const& at, Partition& partition)
{
    ENSURE(!upload_ && candidates_.empty(), "a copy task runs again only after its run has ended");
    std::uint32_t const directory = partition.log().files().directory;
    if (std::exchange(directory_, directory) != directory &&
        at.switches[rule::copy_task_follows_log_directory])
        copied_.reset();
    outcome_ = CopyStatus::idle;
    if (!copied_) {
        RemoteLog const remote = at.remote_log(partition);
        if (!at.raise_log_start(partition, remote.first_offset(),
                                LogStartReason::first_remote_segment)) {
            outcome_ = CopyStatus::failed;
            return;
        }
        copied_ = remote.highest_offset();
        at.update_highest_remote_offset(partition, *copied_);
    }
    choose_segments(at, partition);
}

void CopyTask::choose_segments(TaskContext const& at, Partition const& partition)
{
    Log const& log = partition.log();
    Offset const from = std::max(*copied_ + 1, log.start());
    auto bytes_after = static_cast<std::int64_t>(log.size_bytes());
    for (std::size_t i = 0; i + 1 < log.segments().size(); ++i) {
        LogSegment const& segment = log.segments()[i];
        Offset const end = log.segments()[i + 1].base();
        bytes_after -= static_cast<std::int64_t>(segment.size_bytes());
        if (end <= from)
            continue;
        if (end > log.last_stable_offset() && at.switches[rule::uploads_only_stable_segments])
            break;
        if (!is_due_for_upload(partition.topic(), at.env.wall - segment.largest_timestamp(),
                               bytes_after)) {
            outcome_ = CopyStatus::delayed;
            break;
        }
        candidates_.push_back(segment.base());
    }
    std::reverse(candidates_.begin(), candidates_.end());
}

bool CopyTask::quota_allows(TaskContext const& at, ReplicationQuota& quota)
{
    constexpr Duration check_interval{1'000'000'000};
    quota.set_bound(at.config.remote_log_manager_copy_max_bytes_per_second);
    if (at.reached(quota_check_) && quota.exceeded(at.env.wall))
        quota_check_ = at.env.now + check_interval;
    return at.reached(quota_check_);
}

static RemoteSegmentId next_segment_id(Env const& env, CopyResources& shared)
{
    return RemoteSegmentId{std::uint64_t{env.self.value} << 48 |
                           std::uint64_t{env.incarnation} << 32 | ++shared.attempts};
}

bool CopyTask::poll(TaskContext const& at, Partition& partition, CopyResources& shared)
{
    auto const fail = [&] {
        upload_.reset();
        candidates_.clear();
        outcome_ = CopyStatus::failed;
        return false;
    };
    if (upload_) {
        Progress const progress = upload_->poll(at, partition.log());
        if (progress != Progress::done)
            return progress == Progress::pending || fail();
        ENSURE(copied_.has_value(), "a copy task knows the copied offset before it uploads");
        copied_ = upload_->segment()->to - 1;
        at.update_highest_remote_offset(partition, *copied_);
        upload_.reset();
    }
    if (candidates_.empty() || !quota_allows(at, shared.quota))
        return !candidates_.empty();
    std::optional<std::size_t> const index =
        find_closed_segment(partition.log(), candidates_.back());
    candidates_.pop_back();
    if (!index || partition.log().files().directory != directory_)
        return fail();
    SegmentObjectsRef const objects =
        collect_objects(at.env, partition, *index, next_segment_id(at.env, shared));
    if (!objects)
        return fail();
    ENSURE(candidates_.empty() || objects->metadata->from < candidates_.back(),
           "segments are uploaded in offset order");
    shared.quota.record(at.env.wall, objects->metadata->bytes);
    upload_.emplace(at, objects);
    return true;
}

void CopyTask::cancel(TaskContext const& at)
{
    if (upload_)
        upload_->cancel(at);
    *this = {};
}

CopyStatus CopyTask::status() const
{
    if (!upload_)
        return candidates_.empty() ? outcome_ : CopyStatus::quota;
    if (upload_->has_failed())
        return CopyStatus::failed;
    return upload_->writes_metadata() ? CopyStatus::metadata_write : CopyStatus::uploading;
}

}  // namespace odradek::kafka::tiered
