#include "model/kafka/broker/tiered/expiration_task.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

namespace {

// The size that retention.bytes limits.
struct RetainedBytes {
    std::int64_t remote{0};
    std::int64_t local{0};
};

struct Expiry {
    std::vector<std::pair<RemoteSegmentRef, RemoteDeletionReason>> segments;
    Offset log_start{0};
};

bool counts_for_size(ProtocolSwitches const& switches, RemoteSegmentState state)
{
    if (state == RemoteSegmentState::copy_started)
        return !switches[rule::remote_size_ignores_failed_copies];
    return state == RemoteSegmentState::copy_finished ||
           !switches[rule::unfinished_deletion_repeated];
}

RetainedBytes retained_bytes(TaskContext const& at, RemoteLog const& remote,
                             std::vector<CachedSegment> const& segments)
{
    RetainedBytes bytes;
    Offset counted_from{INT64_MAX};
    Offset first_local =
        remote.log.highest_remote_offset() + (at.is_version_at_least(4, 4) ? 1 : 0);
    if (proposed_fix(at.switches[rule::remote_overlaps_count_once]))
        first_local = std::max(first_local, remote.log.start());
    for (LogSegment const& segment : remote.log.segments())
        if (segment.base() >= first_local) {
            bytes.local += static_cast<std::int64_t>(segment.size_bytes());
            counted_from = std::min(counted_from, segment.base());
        }
    for (auto cached = segments.rbegin(); cached != segments.rend(); ++cached) {
        RemoteSegment const& segment = *cached->segment;
        if (!counts_for_size(at.switches, cached->state) || !remote.matches_history(segment))
            continue;
        if (proposed_fix(at.switches[rule::remote_overlaps_count_once]) &&
            (segment.to > counted_from || segment.to <= remote.log.start()))
            continue;
        bytes.remote += static_cast<std::int64_t>(segment.bytes);
        counted_from = segment.from;
    }
    return bytes;
}

bool is_too_old(TaskContext const& at, RemoteSegment const& segment, Duration retention)
{
    std::int64_t const age_ms = at.env.wall.ms() - segment.largest_timestamp.ms();
    return retention != Duration::forever() &&
           age_ms >= retention.ms() + (at.is_version_at_least(4, 3) ? 1 : 0);
}

Expiry find_expired(TaskContext const& at, Partition const& partition,
                    RemoteSegmentRef const& uploading)
{
    using Reason = RemoteDeletionReason;
    RemoteLog const remote = at.remote_log(partition);
    Log const& log = partition.log();
    std::vector<CachedSegment> const segments = remote.segments();
    std::int64_t const limit = partition.topic().retention_bytes;
    RetainedBytes const size = limit < 0 ? RetainedBytes{} : retained_bytes(at, remote, segments);
    std::int64_t excess = limit < 0 ? 0 : size.remote + size.local - limit;
    Expiry expiry;
    for (auto const& [segment, state] : segments) {
        if (segment == uploading)
            break;
        if (state == RemoteSegmentState::delete_started &&
            at.switches[rule::unfinished_deletion_repeated]) {
            expiry.segments.emplace_back(segment, Reason::unfinished);
        } else if (segment->to <= log.start() &&
                   segment->epochs.back().epoch <= log.epochs().entries().front().epoch) {
            expiry.segments.emplace_back(segment, Reason::log_start);
        } else if (remote.matches_history(*segment)) {
            auto const bytes = static_cast<std::int64_t>(segment->bytes);
            bool const old = is_too_old(at, *segment, partition.topic().retention);
            if (!old && (excess <= 0 || excess < bytes))
                break;
            excess -= bytes;
            expiry.segments.emplace_back(segment, old ? Reason::time : Reason::size);
            expiry.log_start = std::max(expiry.log_start, segment->to);
        }
    }
    if (std::any_of(expiry.segments.begin(), expiry.segments.end(),
                    [](auto const& cached) { return cached.second == Reason::size; }))
        at.out.note(words::RemoteSizeExceeded{partition.name(), size.remote, size.local,
                                              log.highest_remote_offset(), limit});
    return expiry;
}

}  // namespace

void ExpirationTask::begin(TaskContext const& at, Partition& partition,
                           RemoteSegmentRef const& uploading)
{
    *this = {};
    RemoteLog const remote = at.remote_log(partition);
    if (remote.cache.segments().empty())
        return;
    if (at.switches[rule::size_retention_finds_remote_offset] &&
        remote.log.highest_remote_offset() == no_offset)
        at.update_highest_remote_offset(partition, remote.highest_offset());
    Expiry const expiry = find_expired(at, partition, uploading);
    if (expiry.log_start > remote.log.high_watermark())
        return;
    for (auto const& [segment, reason] : expiry.segments) {
        at.announce_deletion(segment, reason);
        expired_.push_back(segment);
    }
    at.raise_log_start(partition, expiry.log_start, LogStartReason::remote_retention);
    checks_unreferenced_ = true;
}

// Expires the segments whose epochs all precede the leader epoch cache. Kafka takes them for the
// remains of an unclean election, whatever their offsets or age.
void ExpirationTask::add_unreferenced(TaskContext const& at, Partition const& partition)
{
    MetadataCache const& cache = *at.metadata.cache(partition.id());
    auto const& history = partition.log().epochs().entries();
    std::set<RemoteSegmentId> seen;
    for (Epoch const epoch : cache.epochs()) {
        if (history.empty() || epoch >= history.front().epoch)
            break;
        for (CachedSegment const& cached : cache.list(epoch))
            if (cached.segment->epochs.back().epoch < history.front().epoch &&
                seen.insert(cached.segment->id).second) {
                at.announce_deletion(cached.segment, RemoteDeletionReason::unreferenced_epochs);
                expired_.push_back(cached.segment);
            }
    }
}

bool ExpirationTask::poll(TaskContext const& at, Partition const& partition)
{
    Progress const progress = deletion_ ? deletion_->poll(at) : Progress::done;
    if (progress == Progress::pending)
        return true;
    deletion_.reset();
    if (progress == Progress::failed)
        return false;
    if (next_ == expired_.size() && std::exchange(checks_unreferenced_, false))
        add_unreferenced(at, partition);
    if (next_ < expired_.size())
        deletion_.emplace(at, std::vector{expired_[next_++]});
    return deletion_.has_value();
}

void ExpirationTask::cancel(TaskContext const& at)
{
    if (deletion_)
        deletion_->abandon(at, task_cancelled);
    *this = {};
}

}  // namespace odradek::kafka::tiered
