// Finds the causes of violations on tiered partitions. A known pattern alone explains nothing: a
// tiered-storage invariant must fail afterwards, and only then does the pattern also explain the
// anomalies that clients see in the partition.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/observations/tiered.h"
#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class TierDetector {
public:
    TierDetector(Names const& names, ProtocolSwitches const& switches, Evidence& evidence)
        : names_(names), switches_(switches), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);
    void attribute(check::Violation const& violation);

private:
    // The values that a violation must have to be explained by a PatternMatch.
    struct Symptom {
        std::optional<check::ViolationReason> reason;
        std::optional<Offset> offset;
        std::optional<BrokerId> broker;

        bool matches(check::Violation const& violation) const
        {
            return (!reason || reason == violation.reason) &&
                   (!offset || offset == violation.subject.offset) &&
                   (!broker || broker == violation.subject.broker);
        }
    };
    using enum check::ViolationReason;
    struct PatternMatch {
        std::string_view cause;
        sim::Instant time;
        std::string evidence;
        Symptom symptom;
    };
    struct Replica {
        std::optional<TieredLogChanged> state;
        std::optional<sim::Instant> emptied;  // When an unfinished rebuild emptied the log.
    };
    struct Segment {
        RemoteSegmentRef metadata;
        RemoteSegmentState state{};
        bool stored{false};
        std::optional<Epoch> expired_in;
    };
    struct Partition {
        std::map<BrokerId, Replica> replicas;
        std::map<RemoteSegmentId, Segment> segments;
        std::vector<PatternMatch> pattern_matches;
        std::optional<sim::Instant> disabled;
        std::optional<sim::Instant> unclean_election;
        // Offsets that a lookup can miss, because it finds a shorter segment inside theirs.
        check::OffsetRanges shadowed;
        // The last shadowed offset that was reported as out of range.
        Offset last_refused{no_offset};
        bool offline{false};
        Offset log_start{0};
        Offset highest_log_start{0};
        Offset committed{0};
        Epoch epoch{no_epoch};
    };

    void add(TopicPartition id, std::string_view cause, std::string evidence, Symptom symptom = {});
    void watch_metadata_topic(Observation const& fact);
    void on_unclean_election(PartitionChanged const& change);
    void on_read(RemoteRead const& read);
    static std::string remote_range(RemoteSegment const& segment);
    void watch_deletion(RemoteSegmentChanged const& change, Segment& segment);
    void find_nested_segments(RemoteSegment const& added);
    void find_final_obstacles(check::Violation const& violation);
    void on_log(TieredLogChanged const& change);
    void on_segment(RemoteSegmentChanged const& change);
    void on_size_retention(RemoteSegmentChanged const& change);
    void on_truncation(LogTruncated const& truncation);
    void on_resumed(TopicPartition id, BrokerId broker);
    void on_config(ConfigChanged const& change);
    void find_abandoned_segments(TopicPartition id);

    Names const& names_;
    ProtocolSwitches const& switches_;
    Evidence& evidence_;
    sim::Instant now_;
    // Brokers that are deleting a whole remote log, with its last segment.
    std::map<BrokerId, std::pair<RemoteSegmentId, sim::Instant>> blocked_since_;
    std::map<TopicPartition, Partition> partitions_;
};

}  // namespace odradek::kafka::explain
