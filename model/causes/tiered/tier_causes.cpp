// The known causes of tiered violations, and the choice among those that a run has shown.
#include "model/causes/tiered/tier_detector.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/protocol/remote_log_metadata.h"
#include "model/causes/invariant_sets.h"
#include "model/causes/loss_causes.h"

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
    {"deletion-retry-waits-for-retention",
     "Expiration stops at the first segment that it keeps, so it does not retry the failed "
     "deletion of a later one.",
     "remote-garbage"},
    {"log-start-written-at-once",
     "After a crash, the log start offset falls back to its checkpoint. If that precedes the "
     "leader epoch cache, a lookup by timestamp skips the remote segments.",
     "tiered-offset-lookup", &ProtocolSwitches::log_start_written_at_once},
    {"lookup-stops-at-deleted-segment",
     "A lookup by timestamp searches only the first matching segment, even if its matching records "
     "are below the log start offset.",
     "tiered-offset-lookup"},
    {"unclean-election",
     "A leader deletes the remote segments that its own log does not need. After an unclean "
     "election, another replica may depend on them.",
     broken_in_tiers,
     nullptr,
     {},
     {},
     Cause::Kind::setting},
    {"remote-segment-shadowed",
     "Two leaders can upload the same offsets. If one segment lies within the other, the metadata "
     "cache can lose track of the longer one.",
     "remote-garbage remote-read-correct lost-write unseen"},
    {"former-leader-expires-segments",
     "Nothing fences the retention of a former leader, so it can delete remote segments above its "
     "successor's log start offset.",
     "remote-offset-covered tiered-log-start"},
    {"remote-metadata-offline",
     "Uploads, deletions and rebuilds wait while a partition of __remote_log_metadata has no "
     "leader.",
     "remote-garbage tiering-progress",
     nullptr,
     {},
     {},
     Cause::Kind::design},
    {"upload-outlives-deletion",
     "Nothing fences an upload, so it can complete after its segment was recorded as deleted.",
     "remote-garbage"},
};

}  // namespace

void TierDetector::find_abandoned_segments(TopicPartition id)
{
    auto const& segments = partitions_[id].segments;
    auto const left = std::count_if(segments.begin(), segments.end(),
                                    [](auto const& entry) { return entry.second.stored; });
    Offset first_kept{INT64_MAX};
    for (auto const& [key, segment] : segments)
        if (segment.state < RemoteSegmentState::delete_started)
            first_kept = std::min(first_kept, segment.metadata->from);
    for (auto const& [key, segment] : segments)
        if (segment.state == RemoteSegmentState::delete_started &&
            segment.metadata->from >= first_kept)
            add(id, "deletion-retry-waits-for-retention",
                fmt::format("the remote segment at offset {} is retained", first_kept.value),
                {deletion_unfinished, segment.metadata->from});
    add(id, "deleted-topic-leaks-segments",
        fmt::format("{} of the partition's {} segments remain, and no broker has a task for it",
                    left, segments.size()),
        {remote_log_abandoned});
}

void TierDetector::find_final_obstacles(check::Violation const& violation)
{
    for (auto const& [id, partition] : partitions_)
        if (partition.offline && names_.topic(id.topic) == remote_log_metadata_topic_name)
            add(violation.partition, "remote-metadata-offline",
                names_.partition(id) + " has no leader at the end of the run");
    if (!lists_name(broken_by_stale_metadata, violation.name) &&
        !lists_name("tiering-progress remote-garbage", violation.name) &&
        violation.reason != above_high_watermark)
        return;
    for (auto const& [broker, deletion] : blocked_since_)
        evidence_.incidents.push_back(
            {.cause =
                 Cause{Cause::Kind::known_bug, "remote-deletion-blocks-metadata",
                       "A broker applies no cluster metadata while it deletes all remote segments "
                       "of a partition, even if the deletion itself waits for that metadata."},
             .evidence = fmt::format("broker-{} has been blocked since {}", broker.value,
                                     to_string(deletion.second)),
             .time = deletion.second,
             .invariants = violation.name,
             .partition = violation.partition});
}

void TierDetector::attribute(check::Violation const& violation)
{
    if (violation.name == "remote-garbage")
        find_abandoned_segments(violation.partition);
    find_final_obstacles(violation);
    // These two carry the time of the acknowledgement, which precedes the loss.
    bool const is_loss = lists_name("lost-write unseen", violation.name);
    auto const& sightings = partitions_[violation.partition].sightings;
    Sighting const* best = nullptr;
    TieredPattern const* pattern = nullptr;
    // A matching symptom is the strongest evidence, and a bug is more specific than Kafka's design.
    // Among equals, the latest pattern is chosen.
    auto const rank = [](Sighting const& sighting, TieredPattern const& known) {
        return std::pair(sighting.symptom.reason || sighting.symptom.offset,
                         known.kind == Cause::Kind::known_bug);
    };
    for (Sighting const& sighting : sightings)
        for (TieredPattern const& known : tiered_patterns)
            if (known.name == sighting.cause && (is_loss || sighting.time <= violation.time) &&
                (known.fix == nullptr || !(switches_.*known.fix)) &&
                lists_name(known.invariants, violation.name) &&
                sighting.symptom.matches(violation) &&
                (best == nullptr || rank(sighting, known) >= rank(*best, *pattern))) {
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
    if (pattern->name == "remote-metadata-lost")
        evidence_.blame_setting(std::string{remote_log_metadata_topic_name}, incident);
    if (pattern->name == "unclean-election" &&
        !evidence_.elected_uncleanly.contains(violation.partition))
        incident.cause = last_known_leader_cause();
    evidence_.incidents.insert(evidence_.incidents.begin(), incident);
    if (lists_name("remote-garbage tiered-offset-lookup tiering-progress", violation.name))
        return;
    incident.invariants =
        violation.name == "remote-read-correct"
            ? "inconsistent-offsets poll-skip duplicate phantom-read G1a lost-processing "
              "double-processing committed-offset-monotonic share-group-drains"
            : fmt::format("{}{}", broken_by_tiered_loss, broken_in_tiers);
    // Retention that deletes too much leaves an otherwise intact log.
    if (pattern->invariants == "tiered-log-start")
        incident.invariants = "lost-write unseen tiered-durability remote-offset-covered "
                              "remote-read-correct tiered-offset-lookup tiered-replica-state "
                              "reset-skips-nothing txn-atomic lost-processing";
    evidence_.incidents.push_back(std::move(incident));
}

}  // namespace odradek::kafka::explain
