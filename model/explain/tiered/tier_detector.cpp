#include "model/explain/tiered/tier_detector.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/check/verdicts.h"
#include "model/explain/invariant_sets.h"
#include "model/protocol/remote_log_metadata.h"

namespace odradek::kafka::explain {

namespace {

struct TieredPattern {
    std::string_view name;
    std::string_view summary;
    std::string_view invariants;
    bool ProtocolSwitches::*fix{nullptr};  // With the fix, the pattern explains nothing.
    std::string_view ticket{};
    std::string_view fixed_in{};
    Cause::Kind kind{Cause::Kind::known_bug};
};

constexpr TieredPattern tiered_patterns[] = {
    {"half-built-replica-leads",
     "A replica whose rebuild from remote storage was interrupted joins the ISR without the "
     "earlier leader epochs and producers. As leader, it deletes the segments of those epochs.",
     broken_in_tiers, &ProtocolSwitches::rebuild_downloads_first},
    {"reenabled-tiering-leaves-gap",
     "After tiered storage is disabled and enabled again, local segments whose remote copies were "
     "deleted still count as uploaded.",
     broken_in_tiers, &ProtocolSwitches::deletion_lowers_remote_offset},
    {"remote-offset-survives-truncation",
     "Truncation does not lower a replica's highest remote offset, so it deletes new records that "
     "were never uploaded.",
     broken_in_tiers, &ProtocolSwitches::truncation_lowers_remote_offset},
    {"truncation-forgets-remote-log",
     "A follower that truncates below its first local segment forgets its log start offset and "
     "leader epochs. As leader, it deletes the earlier remote segments.",
     broken_in_tiers, &ProtocolSwitches::deep_truncation_rebuilds},
    {"remote-read-stops-at-epoch-end",
     "A remote read continues to the end of its segment, even if an election discarded those "
     "records.",
     "remote-read-correct", &ProtocolSwitches::remote_read_stops_at_epoch_end},
    {"size-retention-finds-remote-offset",
     "A new leader applies retention.bytes before it knows its highest remote offset, and counts "
     "the segments in both tiers twice.",
     "tiered-log-start", &ProtocolSwitches::size_retention_finds_remote_offset, "KAFKA-20732",
     "4.4"},
    {"remote-overlaps-count-once",
     "Records that are stored more than once, or are already deleted, count towards "
     "retention.bytes, so retention deletes too much.",
     "tiered-log-start", &ProtocolSwitches::remote_overlaps_count_once},
    {"deleted-topic-leaks-segments",
     "When a topic is deleted or its tiered storage is disabled, only the current leader tries to "
     "delete the remote segments, and only once.",
     "remote-garbage"},
    {"remote-metadata-lost",
     "Only __remote_log_metadata lists the remote segments. If it loses or expires records, "
     "brokers no longer find those segments.",
     broken_in_tiers,
     nullptr,
     {},
     {},
     Cause::Kind::design},
    {"upload-outlives-deletion",
     "Nothing fences an upload, so it can complete after its segment was recorded as deleted.",
     "remote-garbage"},
};

std::string remote_range(RemoteSegment const& segment)
{
    return check::offsets_text(segment.from.value, segment.to.value);
}

}  // namespace

void TierDetector::add(TopicPartition id, std::string_view cause, std::string evidence,
                       std::string symptom)
{
    partitions_[id].sightings.push_back({cause, now_, std::move(evidence), std::move(symptom)});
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
    } else if (auto const* leader = get_if<BecameLeader>(&fact.is)) {
        partitions_[leader->partition].log_start = leader->log_start;
        for (auto const& [id, known] : partitions_[leader->partition].segments)
            if (known.metadata->to > leader->log_end)
                return add(leader->partition, "remote-read-stops-at-epoch-end",
                           fmt::format("broker-{} became leader at {} with log end offset {}, but "
                                       "a remote segment has {}",
                                       leader->broker.value, to_string(now_), leader->log_end.value,
                                       remote_range(*known.metadata)),
                           "had discarded");
    } else if (auto const* raise = get_if<LogStartRaised>(&fact.is)) {
        Offset& start = partitions_[raise->partition].log_start;
        start = std::max(start, raise->to);
    } else if (auto const* recovery = get_if<LogRecovered>(&fact.is)) {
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

void TierDetector::on_truncation(LogTruncated const& truncation)
{
    auto const& state = partitions_[truncation.partition].replicas[truncation.broker].state;
    if (!state || truncation.to >= truncation.from)
        return;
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
            fmt::format("log start offset to {} ", truncation.to.value));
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
            "after its deletion");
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
            fmt::format("log start offset to {} ", change.segment->to.value));
    };
    if (change.highest_remote == no_offset && !switches_.size_retention_finds_remote_offset)
        return blame("size-retention-finds-remote-offset", "its highest remote offset was unknown");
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

void TierDetector::find_abandoned_segments(TopicPartition id)
{
    auto const& segments = partitions_[id].segments;
    auto const left = std::count_if(segments.begin(), segments.end(),
                                    [](auto const& entry) { return entry.second.stored; });
    for (char const* const symptom : {"(topic deleted)", "(tiered storage disabled)"})
        add(id, "deleted-topic-leaks-segments",
            fmt::format("{} of the partition's {} segments remain, and no broker has a task for it",
                        left, segments.size()),
            symptom);
}

void TierDetector::attribute(check::Violation const& violation)
{
    if (violation.name == "remote-garbage")
        find_abandoned_segments(violation.partition);
    auto const& sightings = partitions_[violation.partition].sightings;
    Sighting const* best = nullptr;
    TieredPattern const* pattern = nullptr;
    // A matching symptom is stronger evidence than a later pattern without one.
    for (Sighting const& sighting : sightings)
        for (TieredPattern const& known : tiered_patterns)
            if (known.name == sighting.cause && sighting.time <= violation.time &&
                (known.fix == nullptr || !(switches_.*known.fix)) &&
                lists_name(known.invariants, violation.name) &&
                violation.what.find(sighting.symptom) != std::string::npos &&
                (best == nullptr || best->symptom.empty() || !sighting.symptom.empty())) {
                best = &sighting;
                pattern = &known;
            }
    if (best == nullptr)
        return;
    Incident incident{.cause = Cause{pattern->kind, std::string{pattern->name},
                                     std::string{pattern->summary}, std::string{pattern->ticket},
                                     std::string{pattern->fixed_in}},
                      .evidence = best->evidence,
                      .time = best->time,
                      .invariants = violation.name,
                      .partition = violation.partition};
    evidence_.incidents.insert(evidence_.incidents.begin(), incident);
    if (violation.name == "remote-garbage")
        return;
    incident.invariants = violation.name == "remote-read-correct"
                              ? "inconsistent-offsets poll-skip duplicate phantom-read G1a"
                              : fmt::format("{}{}", broken_by_tiered_loss, broken_in_tiers);
    evidence_.incidents.push_back(std::move(incident));
}

std::unique_ptr<TieredIncidents>
make_tiered_incidents(Names const& names, ProtocolSwitches const& switches, Evidence& evidence)
{
    return std::make_unique<TierDetector>(names, switches, evidence);
}

}  // namespace odradek::kafka::explain
