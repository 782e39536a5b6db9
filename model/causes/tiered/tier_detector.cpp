#include "model/causes/tiered/tier_detector.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/protocol/remote_log_metadata.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::explain {

std::string TierDetector::remote_range(RemoteSegment const& segment)
{
    return check::offsets_text(segment.from.value, segment.to.value);
}

void TierDetector::add(TopicPartition id, std::string_view cause, std::string evidence,
                       Symptom symptom)
{
    record_hit(cause, {id});
    partitions_[id].pattern_matches.push_back({cause, now_, std::move(evidence), symptom});
}

void TierDetector::see(check::Fact const& fact)
{
    now_ = fact.time;
    if (auto const* log = get_if<TieredLogChanged>(&fact.is))
        on_log(*log);
    if (partitions_.empty())
        return;
    watch_metadata_topic(fact.is);
    if (auto const* segment = get_if<RemoteSegmentChanged>(&fact.is)) {
        on_segment(*segment);
    } else if (auto const* truncation = get_if<LogTruncated>(&fact.is)) {
        on_truncation(*truncation);
    } else if (auto const* change = get_if<PartitionChanged>(&fact.is)) {
        for (BrokerId const member : change->isr)
            on_resumed(change->partition, member);
        partitions_[change->partition].offline = change->leader == no_broker;
        if (change->unclean)
            on_unclean_election(*change);
    } else if (auto const* read = get_if<RemoteRead>(&fact.is)) {
        on_read(*read);
    } else if (auto const* leader = get_if<BecameLeader>(&fact.is)) {
        partitions_[leader->partition].log_start = leader->log_start;
        for (auto const& [id, known] : partitions_[leader->partition].segments)
            if (known.metadata->to > leader->log_end)
                return add(leader->partition, "remote-read-stops-at-epoch-end",
                           fmt::format("broker-{} became leader at {} with log end offset {}, but "
                                       "a remote segment has {}",
                                       leader->broker.value, to_string(now_), leader->log_end.value,
                                       remote_range(*known.metadata)),
                           {discarded_record_served});
    } else if (auto const* raise = get_if<LogStartRaised>(&fact.is)) {
        Offset& highest = partitions_[raise->partition].highest_log_start;
        highest = std::max(highest, raise->to);
        Offset& start = partitions_[raise->partition].log_start;
        start = std::max(start, raise->to);
    } else if (auto const* recovery = get_if<LogRecovered>(&fact.is)) {
        blocked_since_.erase(recovery->broker);
        if (auto& state = partitions_[recovery->partition].replicas[recovery->broker].state)
            state->highest_remote = no_offset;
    } else if (auto const* removal = get_if<ReplicaDeleted>(&fact.is)) {
        partitions_[removal->partition].replicas.erase(removal->broker);
    } else if (auto const* config = get_if<ConfigChanged>(&fact.is)) {
        on_config(*config);
    }
}

void TierDetector::watch_metadata_topic(Observation const& fact)
{
    auto const lose = [&](TopicPartition source, Offset from, Offset to, std::string_view how) {
        if (from >= to || names_.topic(source.topic) != remote_log_metadata_topic_name)
            return;
        for (auto const& [id, partition] : partitions_)
            if (!partition.segments.empty())
                add(id, "remote-metadata-lost",
                    fmt::format("{} {} of {} at {}", how, check::offsets_text(from.value, to.value),
                                names_.partition(source), to_string(now_)));
    };
    if (auto const* advance = get_if<HighWatermarkAdvanced>(&fact)) {
        Offset& committed = partitions_[advance->partition].committed;
        committed = std::max(committed, advance->to);
    } else if (auto const* leader = get_if<BecameLeader>(&fact)) {
        Partition& partition = partitions_[leader->partition];
        if (leader->leader_epoch < partition.epoch)
            return;
        partition.epoch = leader->leader_epoch;
        lose(leader->partition, leader->log_end, partition.committed, "an election discarded");
        partition.committed = std::min(partition.committed, leader->log_end);
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact)) {
        lose(segment->partition, segment->from, segment->to, "retention deleted");
    } else if (auto const* raise = get_if<LogStartRaised>(&fact)) {
        lose(raise->partition, raise->from, raise->to, "the log start offset passed");
    }
}

void TierDetector::on_log(TieredLogChanged const& change)
{
    Replica& replica = partitions_[change.partition].replicas[change.broker];
    replica.state = change;
    if (change.kind == TieredLogChanged::Kind::rebuild_started)
        replica.emptied = now_;
    else if (change.kind == TieredLogChanged::Kind::rebuild_finished)
        replica.emptied.reset();
}

void TierDetector::on_resumed(TopicPartition id, BrokerId broker)
{
    if (auto const emptied = std::exchange(partitions_[id].replicas[broker].emptied, std::nullopt))
        add(id, "half-built-replica-leads",
            fmt::format("broker-{} emptied its log at {}, and was in the ISR at {} without having "
                        "finished the rebuild",
                        broker.value, to_string(*emptied), to_string(now_)));
}

// The first unclean election forks the log, and a second one can return to the abandoned branch.
void TierDetector::on_unclean_election(PartitionChanged const& change)
{
    if (auto const previous = std::exchange(partitions_[change.partition].unclean_election, now_))
        add(change.partition, "unclean-election",
            fmt::format("broker-{} won an unclean election at {}, after another one at {}",
                        change.leader.value, to_string(now_), to_string(*previous)));
}

void TierDetector::on_read(RemoteRead const& read)
{
    Partition& partition = partitions_[read.partition];
    if (read.kind == RemoteRead::Kind::out_of_range && partition.shadowed.has(read.offset.value) &&
        std::exchange(partition.last_refused, read.offset) != read.offset)
        add(read.partition, "remote-segment-shadowed",
            fmt::format("a shorter segment lies within the one with offset {}", read.offset.value),
            {offset_out_of_range, read.offset});
    if (read.kind == RemoteRead::Kind::offset_lookup && read.offset == no_offset)
        add(read.partition, "lookup-stops-at-deleted-segment",
            fmt::format("broker-{} had log start offset {} at {}", read.broker.value,
                        read.log_start.value, to_string(now_)),
            {lookup_shadowed});
    // A log start offset that rose during the lookup is not stale.
    if (read.kind == RemoteRead::Kind::offset_lookup && read.log_start == partition.log_start &&
        read.timestamp >= 0 && read.log_start < partition.highest_log_start)
        add(read.partition, "log-start-written-at-once",
            fmt::format(
                "broker-{} had log start offset {} at {}, although it had been raised to {}",
                read.broker.value, read.log_start.value, to_string(now_),
                partition.highest_log_start.value),
            {.offset = read.offset});
    if (read.kind != RemoteRead::Kind::served || !read.read_committed || read.batches.empty() ||
        read.batches.back()->end_offset() >= read.log_start)
        return;
    constexpr sim::Duration request_timeout{30'000'000'000};
    evidence_.incidents.push_back(
        {.cause = named_cause("remote-read-races-deletion"),
         .evidence = fmt::format("broker-{} completed a remote read of offset {} at {}, when its "
                                 "log start offset was {}",
                                 read.broker.value, read.offset.value, to_string(now_),
                                 read.log_start.value),
         .time = now_,
         .invariants = "G1a",
         .partition = read.partition,
         .until = now_ + request_timeout});
}

void TierDetector::on_truncation(LogTruncated const& truncation)
{
    auto const& state = partitions_[truncation.partition].replicas[truncation.broker].state;
    if (!state || truncation.to >= truncation.from)
        return;
    // A restart truncates a half-built replica, which has no leader epochs.
    if (auto const emptied = partitions_[truncation.partition].replicas[truncation.broker].emptied;
        emptied && *emptied < now_ && !proposed_fix(switches_[rule::rebuild_downloads_first]))
        return add(truncation.partition, "half-built-replica-leads",
                   fmt::format("broker-{} emptied its log at {} for a rebuild that did not finish, "
                               "and truncated it to offset {} at {}",
                               truncation.broker.value, to_string(*emptied), truncation.to.value,
                               to_string(now_)));
    std::string const step =
        fmt::format("broker-{} truncated its log to offset {} at {}", truncation.broker.value,
                    truncation.to.value, to_string(now_));
    if (truncation.to > state->log_start && truncation.to < state->local_start)
        add(truncation.partition, "truncation-forgets-remote-log",
            fmt::format("{}, below its local log start offset {}", step, state->local_start.value));
    if (truncation.to <= state->highest_remote)
        add(truncation.partition, "remote-offset-survives-truncation",
            fmt::format("{}, and kept its highest remote offset {}", step,
                        state->highest_remote.value));
    if (truncation.to > state->log_start && truncation.to < state->local_start)
        add(truncation.partition, "truncation-forgets-remote-log",
            fmt::format("{}, below its local log start offset {}", step, state->local_start.value),
            {log_start_raised, truncation.to});
}

void TierDetector::on_config(ConfigChanged const& change)
{
    for (auto& [id, partition] : partitions_) {
        if (change.key != "remote.storage.enable" || partition.segments.empty() ||
            change.resource != "topic " + names_.topic(id.topic))
            continue;
        if (change.value.find_first_of("tT") == std::string::npos)
            partition.disabled = now_;
        else if (auto const disabled = std::exchange(partition.disabled, std::nullopt))
            add(id, "reenabled-tiering-leaves-gap",
                fmt::format(
                    "tiered storage was disabled at {} after uploads, and enabled again at {}",
                    to_string(*disabled), to_string(now_)));
    }
}

void TierDetector::on_segment(RemoteSegmentChanged const& change)
{
    using Step = RemoteSegmentChanged::Step;
    Segment& segment = partitions_[change.partition].segments[change.segment->id];
    segment.metadata = change.segment;
    watch_deletion(change, segment);
    if (change.step == Step::applied && change.state == RemoteSegmentState::copy_finished &&
        segment.state < change.state)
        find_nested_segments(*change.segment);
    if (change.step == Step::applied)
        segment.state = std::max(segment.state, change.state);
    else if (change.step == Step::stored || change.step == Step::removed)
        segment.stored = change.step == Step::stored;
    else if (change.step == Step::expired && change.reason == RemoteDeletionReason::size)
        on_size_retention(change);
    if (change.step == Step::stored && segment.state >= RemoteSegmentState::delete_started)
        add(change.partition, "upload-outlives-deletion",
            fmt::format("broker-{} completed its upload of {} at {}, after the deletion had begun",
                        change.broker.value, remote_range(*change.segment), to_string(now_)),
            {uploaded_after_deletion});
}

void TierDetector::watch_deletion(RemoteSegmentChanged const& change, Segment& segment)
{
    using Step = RemoteSegmentChanged::Step;
    using Reason = RemoteDeletionReason;
    Partition const& partition = partitions_[change.partition];
    if (change.step == Step::expired) {
        segment.expired_in = segment.expired_in.value_or(change.leader_epoch);
        if (change.reason == Reason::disabled || change.reason == Reason::topic_deleted)
            blocked_since_[change.broker] = {change.segment->id, now_};
        if (change.reason == Reason::unreferenced_epochs && partition.unclean_election)
            add(change.partition, "unclean-election",
                fmt::format("broker-{} deleted the remote segments of unknown epochs at {}, after "
                            "the unclean election at {}",
                            change.broker.value, to_string(now_),
                            to_string(*partition.unclean_election)));
    }
    bool const finished =
        change.step == Step::applied && change.state == RemoteSegmentState::delete_finished;
    if (auto const blocked = blocked_since_.find(change.broker);
        blocked != blocked_since_.end() && blocked->second.first == change.segment->id &&
        (finished || change.step == Step::delete_failed))
        blocked_since_.erase(blocked);
    if (finished && segment.expired_in && *segment.expired_in < partition.epoch)
        add(change.partition, "former-leader-expires-segments",
            fmt::format("the leader of epoch {} expired {}, and broker-{} learned of the deletion "
                        "in epoch {}",
                        segment.expired_in->value, remote_range(*change.segment),
                        change.broker.value, partition.epoch.value),
            {.reason = log_start_stale, .broker = change.broker});
}

void TierDetector::find_nested_segments(RemoteSegment const& added)
{
    Partition& partition = partitions_[added.partition];
    for (auto const& [id, other] : partition.segments) {
        RemoteSegment const& inner = added.to <= other.metadata->to ? added : *other.metadata;
        RemoteSegment const& outer = &inner == &added ? *other.metadata : added;
        if (other.state != RemoteSegmentState::copy_finished)
            continue;
        // The cache has one entry for each epoch and first offset.
        bool const replaces = std::any_of(
            added.epochs.begin(), added.epochs.end(),
            [&epochs = other.metadata->epochs](EpochStart const& a) {
                return std::any_of(epochs.begin(), epochs.end(), [&](EpochStart const& b) {
                    return a.epoch == b.epoch && a.start == b.start;
                });
            });
        if (!replaces && inner.from < outer.from)
            continue;
        std::string const evidence =
            fmt::format("the upload of {} finished at {}, when a segment with {} existed",
                        remote_range(added), to_string(now_), remote_range(*other.metadata));
        if (replaces)
            add(added.partition, "remote-segment-shadowed", evidence,
                {.offset = other.metadata->from});
        if (inner.to == outer.to)
            continue;
        add(added.partition, "remote-segment-shadowed", evidence, {remote_segment_not_found});
        partition.shadowed.add(inner.to.value, outer.to.value);
    }
}

void TierDetector::on_size_retention(RemoteSegmentChanged const& change)
{
    Partition const& partition = partitions_[change.partition];
    std::vector<RemoteSegment const*> counted;
    for (auto const& [id, segment] : partition.segments)
        if (segment.state == RemoteSegmentState::copy_finished)
            counted.push_back(segment.metadata.get());
    std::stable_sort(counted.begin(), counted.end(),
                     [](auto* a, auto* b) { return a->from < b->from; });
    auto const blame = [&](std::string_view cause, std::string const& circumstance) {
        add(change.partition, cause,
            fmt::format("broker-{} applied retention.bytes at {} while {}", change.broker.value,
                        to_string(now_), circumstance),
            {log_start_raised, change.segment->to});
    };
    if (change.leader_epoch < partition.epoch)
        blame("former-leader-expires-segments", "a later leader had already replaced it");
    if (change.highest_remote == no_offset && !switches_[rule::size_retention_finds_remote_offset])
        return blame("size-retention-finds-remote-offset", "its highest remote offset was unknown");
    if (change.highest_remote + 1 < partition.log_start)
        return blame("remote-overlaps-count-once",
                     "a local segment began below the log start offset");
    Offset end{0};
    for (RemoteSegment const* const segment : counted) {
        char const* const problem =
            segment->from < end                       ? "overlapped another one"
            : segment->to <= partition.log_start      ? "was below the log start offset"
            : segment->to > change.highest_remote + 1 ? "also counted as a local segment"
                                                      : nullptr;
        if (problem != nullptr)
            return blame(
                "remote-overlaps-count-once",
                fmt::format("the remote segment with {} {}", remote_range(*segment), problem));
        end = segment->to;
    }
}

}  // namespace odradek::kafka::explain
