#include "model/cluster/tiered/tier_statistics.h"

#include <algorithm>
#include <utility>

#include "model/base/protocol/list_of_brokers.h"

namespace odradek::kafka::tiered {

void TierStatistics::observe(RecordsAppended const& append, sim::Instant now)
{
    if (append.as_leader) {
        first_append_ = written_ == 0 ? now : first_append_;
        last_append_ = now;
        written_ += append.batch->size_bytes;
    } else if (auto const found = joining_.find(append.broker); found != joining_.end()) {
        found->second.records += append.batch->record_count;
        found->second.bytes += append.batch->size_bytes;
    }
}

void TierStatistics::observe(BecameFollower const& follower, sim::Instant now)
{
    if (!contains(isr_, follower.broker))
        joining_.try_emplace(follower.broker, ReplicaCatchUp{follower.broker, now});
}

void TierStatistics::observe(PartitionChanged const& change, sim::Instant now)
{
    isr_ = change.isr;
    for (auto& [broker, replica] : joining_)
        if (contains(isr_, broker) && replica.rebuilds) {
            replica.joined = now;
            rebuilt_.push_back(replica);
        }
    std::erase_if(joining_, [&](auto const& entry) {
        return contains(isr_, entry.first) || !contains(change.replicas, entry.first);
    });
}

void TierStatistics::observe(TieredLogChanged const& change, sim::Instant now)
{
    bool const failed = change.kind == TieredLogChanged::Kind::rebuild_failed;
    if (!failed && change.kind != TieredLogChanged::Kind::rebuild_started)
        return;
    ReplicaCatchUp& replica =
        joining_.try_emplace(change.broker, ReplicaCatchUp{change.broker, now}).first->second;
    replica.rebuilds = true;
    if (failed)
        ++replica.failures;
    else
        replica.skipped = change.log_end - change.log_start;
}

void TierStatistics::observe(RemoteSegmentChanged const& change, sim::Instant now)
{
    using Step = RemoteSegmentChanged::Step;
    if (change.step == Step::copy_started) {
        upload_began_ = now;
    } else if (change.step == Step::copy_failed) {
        ++traffic[change.broker].failed_uploads;
        upload_failed_ = true;
    } else if (change.step == Step::stored) {
        unfinished_[change.segment->id] = change.broker;
    } else if (change.step == Step::applied && change.state != RemoteSegmentState::copy_started) {
        auto const upload = unfinished_.extract(change.segment->id);
        if (!upload || change.state != RemoteSegmentState::copy_finished)
            return;
        ++traffic[upload.mapped()].uploads;
        if (std::exchange(upload_failed_, false) && !resumed_)
            resumed_ = upload_began_;
    }
}

void TierStatistics::observe(RemoteRead const& read, sim::Instant /*now*/)
{
    using Kind = RemoteRead::Kind;
    if (read.kind == Kind::offset_lookup ||
        (read.kind == Kind::out_of_range && read.offset >= read.high_watermark))
        return;
    RemoteTraffic& counts = traffic[read.broker];
    counts.slowest_read = std::max(counts.slowest_read, read.duration);
    ++(read.kind == Kind::served      ? counts.reads
       : read.kind == Kind::timed_out ? counts.timed_out
       : read.kind == Kind::throttled ? counts.throttled
                                      : counts.read_errors);
    if (read.kind == Kind::served)
        counts.read_bytes += static_cast<std::int64_t>(read.bytes);
}

void TierStatistics::sample_backlog(ReplicaView const& leader, sim::Instant now)
{
    std::int64_t const lag = leader.copy_lag().bytes;
    peak_copy_lag = std::max(peak_copy_lag, lag);
    if (lag == 0 && resumed_) {
        catch_up = std::max(catch_up.value_or(sim::Duration{}), now - *resumed_);
        resumed_.reset();
    }
}

std::int64_t TierStatistics::bytes_per_second() const
{
    return written_ * 1000 / std::max<std::int64_t>((last_append_ - first_append_).ms(), 1000);
}

std::vector<ReplicaCatchUp> TierStatistics::rebuilds() const
{
    std::vector<ReplicaCatchUp> all = rebuilt_;
    for (auto const& [broker, replica] : joining_)
        if (replica.rebuilds)
            all.push_back(replica);
    return all;
}

}  // namespace odradek::kafka::tiered
