// The known causes of tiered violations, and the choice among those that a run has shown.
#include "model/causes/tiered/tier_detector.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/protocol/remote_log_metadata.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/tiered.h"

namespace odradek::kafka::explain {

namespace {

struct TieredPattern {
    std::string_view name;
    std::string_view invariants;
    std::optional<SwitchId> fix{};  // With the fix, the pattern explains nothing.
};

constexpr TieredPattern tiered_patterns[] = {
    {"half-built-replica-leads", broken_in_tiers, rule::rebuild_downloads_first},
    {"reenabled-tiering-leaves-gap", broken_in_tiers, rule::deletion_lowers_remote_offset},
    {"remote-offset-survives-truncation", broken_in_tiers, rule::truncation_lowers_remote_offset},
    {"truncation-forgets-remote-log", broken_in_tiers, rule::deep_truncation_rebuilds},
    {"remote-read-stops-at-epoch-end", "remote-read-correct", rule::remote_read_stops_at_epoch_end},
    {"size-retention-finds-remote-offset", "tiered-log-start",
     rule::size_retention_finds_remote_offset},
    {"remote-overlaps-count-once", "tiered-log-start", rule::remote_overlaps_count_once},
    {"deleted-topic-leaks-segments", "remote-garbage"},
    {"remote-metadata-lost", broken_in_tiers},
    {"deletion-retry-waits-for-retention", "remote-garbage"},
    {"log-start-written-at-once", "tiered-offset-lookup", rule::log_start_written_at_once},
    {"lookup-stops-at-deleted-segment", "tiered-offset-lookup"},
    {"unclean-election", broken_in_tiers},
    {"remote-segment-shadowed", "remote-garbage remote-read-correct lost-write unseen"},
    {"former-leader-expires-segments", "remote-offset-covered tiered-log-start"},
    {"remote-metadata-offline", "remote-garbage tiering-progress"},
    {"upload-outlives-deletion", "remote-garbage"},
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
        !has_trait(violation.name, Law::stalled_tiering) &&
        violation.reason != above_high_watermark)
        return;
    for (auto const& [broker, deletion] : blocked_since_)
        evidence_.incidents.push_back(
            {.cause = named_cause("remote-deletion-blocks-metadata"),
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
    // These violations have the time of the acknowledgement, which precedes the loss.
    bool const is_loss = has_trait(violation.name, Law::missing_record);
    auto const& pattern_matches = partitions_[violation.partition].pattern_matches;
    PatternMatch const* best = nullptr;
    TieredPattern const* pattern = nullptr;
    // A matching symptom is the strongest evidence, and a bug is more specific than Kafka's design.
    // Among equals, the latest pattern is chosen.
    auto const rank = [](PatternMatch const& match, TieredPattern const& known) {
        return std::pair(match.symptom.reason || match.symptom.offset,
                         find_cause_row(known.name)->category == Cause::Kind::known_bug);
    };
    for (PatternMatch const& match : pattern_matches)
        for (TieredPattern const& known : tiered_patterns)
            if (known.name == match.cause && (is_loss || match.time <= violation.time) &&
                (!known.fix || !switches_[*known.fix]) &&
                lists_name(known.invariants, violation.name) && match.symptom.matches(violation) &&
                (best == nullptr || rank(match, known) >= rank(*best, *pattern))) {
                best = &match;
                pattern = &known;
            }
    if (best == nullptr)
        return;
    Incident incident{.cause = named_cause(pattern->name),
                      .evidence = best->evidence,
                      .time = best->time,
                      .invariants = violation.name,
                      .partition = violation.partition};
    if (pattern->name == "remote-metadata-lost")
        evidence_.blame_setting(std::string{remote_log_metadata_topic_name}, incident);
    if (pattern->name == "unclean-election" &&
        !evidence_.elected_uncleanly.contains(violation.partition))
        incident.cause = named_cause("last-known-leader-lacks-records");
    evidence_.incidents.insert(evidence_.incidents.begin(), incident);
    if (has_trait(violation.name, Law::leaves_tiers_intact))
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
