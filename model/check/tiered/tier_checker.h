// Checks the invariants of tiered storage for one partition, and tells the record account which
// removals were intended. An instance lasts for one observation; PartitionTiers has the state.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/observations/controller.h"
#include "model/check/judges.h"
#include "model/check/records/sent_batches.h"
#include "model/check/tiered/partition_tiers.h"
#include "model/check/tiered/replica_view.h"

namespace odradek::kafka::tiered {

// The time without faults, elections or configuration changes at the end of a run.
struct QuietPeriod {
    sim::Duration length;
    sim::Duration since_remote_deletion;  // In any partition, because tasks share their threads.
    sim::Duration grace;                  // A pending task must have acted within this time.
};

struct TierChecker {
    TopicPartition id;
    PartitionTiers& tiers;
    check::Moment now;
    ReplicaLookup const& lookup;
    Names const& names;
    check::Judges& checkers;

    // -- tier_checker.cpp
    void observe(RecordsAppended const& append);
    void observe(HighWatermarkAdvanced const& advance);
    void observe(LogTruncated const& truncation);
    void observe(LogRecovered const& recovery);
    void observe(BecameFollower const& follower);
    void observe(BecameLeader const& leader);
    void observe(PartitionChanged const& change);
    void observe(TieredLogChanged const& change);
    void observe(RemoteSegmentChanged const& change);
    // -- log_start_checks.cpp
    void observe(LogStartRaised const& raise);
    void observe(SegmentDeleted const& deletion);
    void release_remote_tier();  // Tiered storage is disabled for the topic.
    // -- read_checks.cpp
    void observe(RemoteRead const& read);
    // -- final_checks.cpp; `partition` is null if the topic was deleted.
    void finish(check::PartitionEnd const* partition, QuietPeriod const& quiet);

private:
    void exercised(LawId invariant) { checkers.verdicts().exercised(invariant); }
    void report(LawId invariant, std::string const& text, std::vector<check::Proof> proofs = {},
                std::int64_t count = 1, check::ViolationReason reason = {},
                check::Subject subject = {});
    // The steps that determined whether this replica can read the offset.
    std::vector<check::Proof> trace(BrokerId broker, Offset offset) const;
    void record_loss(OffsetSpan span, std::vector<check::Proof> const& proofs);
    void adopt_leader_history(BrokerId broker, Offset end);
    void on_stored(RemoteSegmentChanged const& change, TrackedSegment& segment);
    void on_applied(RemoteSegmentChanged const& change, TrackedSegment& segment);

    // -- replica_checks.cpp
    void check_in_sync_replica(BrokerId broker);
    void check_durability(BrokerId broker, OffsetSpan span, check::Proof const& step = {});
    void check_remote_offset(ReplicaView const& replica, OffsetSpan span);
    void check_epochs(ReplicaView const& replica);
    void check_producers(ReplicaView const& replica, ReplicaView const& leader);

    // Records that retention or an operator has rightly removed these offsets.
    void release(BrokerId broker, OffsetSpan span, check::Marks cause);
    Offset expired_until(ReplicaView const& replica, OffsetSpan span) const;
    void check_log_start(BrokerId broker, OffsetSpan span, std::string const& reason);

    void check_served(RemoteRead const& read);
    void check_lookup(RemoteRead const& read);

    void check_uploads(ReplicaView const& leader, QuietPeriod const& quiet);
    void check_local_retention(ReplicaView const& replica, QuietPeriod const& quiet);
    void check_garbage(ReplicaView const* leader, sim::Duration grace);
};

inline std::string span_text(OffsetSpan span)
{
    return check::offsets_text(span.from.value, span.to.value);
}

// Why the store should no longer have the segment; null if it should. `leader` may be null.
// Retention by time counts only once it has been due for `grace`.
char const* garbage_reason(TrackedSegment const& segment, PartitionTiers const& tiers,
                           ReplicaView const* leader, sim::Duration grace);

// Prepends a replica's remote records to its final log. `view` may be null.
void add_remote_records(check::ReplicaEnd& replica, PartitionTiers const& tiers,
                        ReplicaView const* view);

}  // namespace odradek::kafka::tiered
