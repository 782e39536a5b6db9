// Switches of how records are replicated: truncation, ISR, high watermark, fetch sessions.
#include "model/base/switches/rules/replication.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

namespace {

Switch truncation()
{
    return {
        .name = "truncation",
        .doc = "How a follower reconciles its log with a new leader's log. Each value is a "
               "published design.",
        .values =
            {
                {.name = "high-watermark",
                 .source = "before KIP-101",
                 .rule = "a replica truncates to its own high watermark when it becomes a follower",
                 .also = "truncate-to-high-watermark"},
                {.name = "kip-101",
                 .source = "KIP-101, Kafka 0.11",
                 .rule = "the follower requests the end offset of its latest epoch from the leader "
                         "and truncates to that offset",
                 .since = {0, 11}},
                {.name = "kip-279",
                 .source = "KIP-279, Kafka 2.0",
                 .rule = "the follower requests an epoch and its end offset, and repeats with "
                         "older epochs until it finds one that both logs contain",
                 .since = {2, 0}},
                {.name = "kip-320-first-try",
                 .source = "a draft of KIP-320",
                 .rule = "the follower truncates when a fetch response reports divergence; "
                         "requests are not fenced by the leader epoch",
                 .since = no_release},
                {.name = "kip-320-truncating",
                 .source = "KIP-320, Kafka 2.1",
                 .rule = "the follower truncates as in kip-279, and every request is fenced by the "
                         "current leader epoch",
                 .since = {2, 1}},
                {.name = "kip-320",
                 .source = "KIP-320 and KIP-595, Kafka 2.7",
                 .rule = "the follower truncates when a fetch response contains a diverging epoch, "
                         "and every request is fenced",
                 .since = {2, 7}},
            },
        .read_in = "AbstractFetcherThread.truncateOnFetchResponse",
        .judge =
            "isr-has-committed, leader-has-committed, committed-prefix-agree: with each of the "
            "first four values, a failover can lose acknowledged records or make logs diverge"};
}

void add_truncation_fixes(std::vector<Switch>& rows)
{
    rows.push_back(row(
        rule::truncate_in_each_epoch,
        {.name = "truncate-in-each-epoch",
         .doc = "Whether a follower checks for truncation when the leader epoch changes but the "
                "leader does not.",
         .source = "KAFKA-7164",
         .read_in = "ReplicaManager.applyLocalFollowersDelta",
         .off = "the follower keeps fetching from the same leader, even if it missed some epochs",
         .on = "the follower reconciles its log in every new epoch",
         .judge = "committed-prefix-agree, replicas-identical-after-settle (if truncation uses "
                  "OffsetsForLeaderEpoch)"}));
    rows.push_back(row(
        rule::epoch_start_persisted,
        {.name = "epoch-start-persisted",
         .doc = "Whether a leader records the start offset of its epoch before the first append.",
         .source = "KAFKA-7415",
         .read_in = "Partition.makeLeader",
         .off = "the epoch is recorded only when its first record is appended",
         .on = "the epoch is written to leader-epoch-checkpoint when the replica becomes leader",
         .judge = "committed-prefix-agree, isr-full"}));
    rows.push_back(row(
        rule::trim_epoch_cache_at_end,
        {.name = "trim-epoch-cache-at-end",
         .doc = "Whether truncating at or beyond the log end offset also trims the leader epoch "
                "cache.",
         .source = "KAFKA-10706",
         .read_in = "UnifiedLog.truncateTo",
         .off = "if no records are truncated, the cache keeps all epochs, even those that the "
                "leader does not know",
         .on = "epochs that start at or beyond the log end offset are removed",
         .judge = "isr-full is not reached: the follower repeats the same truncation forever"}));
    rows.push_back(row(
        rule::epoch_answer_matches_current,
        {.name = "epoch-answer-matches-current",
         .doc = "Whether a follower ignores an OffsetsForLeaderEpoch response if the leader epoch "
                "has changed since the request.",
         .source = "KAFKA-7786",
         .read_in = "AbstractFetcherThread.truncateToEpochEndOffsets",
         .off = "the follower applies the stale response, and stops fetching if the response is a "
                "fencing error",
         .on = "the follower ignores the response to a request from an older epoch",
         .judge = "isr-full is not reached: the follower waits forever for a new epoch (with "
                  "truncation=kip-320-truncating)"}));
    rows.push_back(
        row(rule::no_position_from_diverging_fetch,
            {.name = "no-position-from-diverging-fetch",
             .doc = "Whether the leader updates a follower's position from a fetch that reveals a "
                    "diverging log.",
             .source = "KAFKA-13141",
             .read_in = "Partition.fetchRecords",
             .off = "the leader counts all records below the fetch offset as replicated",
             .on = "the leader does not update the follower's position",
             .judge = "isr-has-committed, leader-has-committed"}));
    rows.push_back(row(
        rule::no_position_from_failed_fetch,
        {.name = "no-position-from-failed-fetch",
         .doc = "Whether the leader updates a follower's position from a fetch that fails.",
         .source = "KAFKA-8400",
         .read_in = "Partition.fetchRecords",
         .off = "the leader counts all records below an out-of-range fetch offset as replicated",
         .on = "the leader does not update the follower's position",
         .judge = "isr-has-committed (with truncation=high-watermark)"}));
    rows.push_back(row(
        rule::no_high_watermark_while_diverging,
        {.name = "no-high-watermark-while-diverging",
         .doc = "Whether a follower updates its high watermark from a fetch response that reports "
                "a diverging log.",
         .source = "KAFKA-14704",
         .read_in = "AbstractFetcherThread.processFetchRequest",
         .off = "the follower applies the leader's high watermark before it truncates",
         .on = "the follower truncates and ignores the rest of the response",
         .judge = "committed-prefix-agree"}));
    rows.push_back(row(
        rule::last_fetched_epoch_kept,
        {.name = "last-fetched-epoch-kept",
         .doc = "Whether a follower includes its last fetched epoch in every fetch request.",
         .source = "KAFKA-15510",
         .read_in = "AbstractFetcherThread.processFetchRequest",
         .off =
             "after an empty response, the follower omits the epoch until it receives more records",
         .on = "the follower always includes the epoch",
         .judge = "committed-prefix-agree, replicas-identical-after-settle"}));
    rows.push_back(row(
        rule::out_of_range_before_divergence,
        {.name = "out-of-range-before-divergence",
         .doc = "How a leader responds to a fetch below its log start offset with an unknown last "
                "fetched epoch.",
         .source = "KAFKA-12996",
         .read_in = "Partition.readRecords",
         .off = "the leader returns a diverging epoch",
         .on = "the leader returns OFFSET_OUT_OF_RANGE, and the follower resets its log",
         .judge = "isr-full, replicas-identical: a follower that applies the leader's log start "
                  "offset before truncating (before KAFKA-14704) stops fetching the partition"}));
    rows.push_back(row(
        rule::recheck_before_truncating,
        {.name = "recheck-before-truncating",
         .doc =
             "Whether a follower verifies that it still fetches a partition before it truncates.",
         .source = "KAFKA-13207",
         .read_in = "AbstractFetcherThread.maybeTruncateToEpochEndOffsets",
         .off = "the follower truncates on a stale response even if the partition's leadership has "
                "changed",
         .on = "the follower truncates only if it still follows the same leader",
         .judge = "isr-has-committed, leader-has-committed"}));
    rows.push_back(row(
        rule::append_only_own_epoch,
        {.name = "append-only-own-epoch",
         .doc =
             "Whether a follower appends records from a leader epoch newer than its current one.",
         .source = "KAFKA-18723",
         .read_in = "UnifiedLog.hasHigherPartitionLeaderEpoch",
         .off = "the follower appends all records in the fetch response",
         .on = "the follower stops at the first record from a newer epoch",
         .judge = "committed-prefix-agree"}));
    rows.push_back(
        row(rule::recover_epoch_zero,
            {.name = "recover-epoch-zero",
             .doc = "Whether log recovery restores epoch 0 to the leader epoch cache.",
             .source = "KAFKA-10432",
             .read_in = "LogSegment.recover",
             .off = "epoch 0 is skipped, so a log with only that epoch has an empty cache and is "
                    "truncated to its high watermark",
             .on = "epoch 0 is restored like any other epoch",
             .judge = "isr-has-committed, if a restarted broker stays in the ISR (see "
                      "former-life-leaves-isr)"}));
    rows.push_back(row(
        rule::out_of_range_keeps_log,
        {.name = "out-of-range-keeps-log",
         .doc = "When a follower discards its log after OFFSET_OUT_OF_RANGE.",
         .source = "KAFKA-2143",
         .read_in = "AbstractFetcherThread.fetchOffsetAndTruncate",
         .off = "if the leader's log has since grown past the follower's, the follower discards "
                "its log and restarts at the leader's log start offset",
         .on = "the follower keeps its log unless the leader's log start offset is beyond the "
               "follower's log end offset",
         .judge = "isr-has-committed, leader-has-committed (with truncation=high-watermark)"}));
    rows.push_back(row(rule::follower_ahead_not_fatal,
                       {.name = "follower-ahead-not-fatal",
                        .doc = "How a follower reacts when its log is longer than the leader's.",
                        .source = "KAFKA-3410, KAFKA-7414",
                        .read_in = "AbstractFetcherThread.fetchOffsetAndTruncate",
                        .off = "the broker halts if unclean leader election is disabled",
                        .on = "the follower truncates to the leader's log end offset",
                        .judge = "isr-full (with truncation=high-watermark)"}));
}

void add_isr_fixes(std::vector<Switch>& rows)
{
    rows.push_back(row(
        rule::isr_join_at_epoch_start,
        {.name = "isr-join-at-epoch-start",
         .doc =
             "Whether a follower must reach the start offset of the leader epoch to join the ISR.",
         .source = "KAFKA-7128",
         .read_in = "Partition.isFollowerInSync",
         .off = "the follower only needs to reach the high watermark, which can be stale on a new "
                "leader",
         .on = "the follower must also reach the start offset of the leader epoch",
         .judge = "isr-has-committed, leader-has-committed"}));
    rows.push_back(
        row(rule::isr_join_at_high_watermark,
            {.name = "isr-join-at-high-watermark",
             .doc = "Whether a follower must reach the high watermark to join the ISR.",
             .source = "KIP-320 (kafka-specification)",
             .read_in = "Partition.isFollowerInSync",
             .off = "the follower only needs to reach the start offset of the leader epoch",
             .on = "the follower must also reach the high watermark",
             .judge = "isr-has-committed"}));
    rows.push_back(row(
        rule::high_watermark_by_maximal_isr,
        {.name = "hw-by-maximal-isr",
         .doc =
             "Whether the high watermark waits for replicas whose addition to the ISR is pending.",
         .source = "KIP-497",
         .read_in = "Partition.maybeIncrementLeaderHW",
         .off = "the leader computes the high watermark over the committed ISR",
         .on = "the leader computes the high watermark over the maximal ISR, which includes "
               "pending additions",
         .judge = "isr-has-committed"}));
    rows.push_back(row(
        rule::isr_change_pending_till_answered,
        {.name = "isr-change-pending-till-answered",
         .doc = "Whether a leader waits for the response to one ISR change before it submits the "
                "next.",
         .source = "KAFKA-12686",
         .read_in = "DefaultAlterPartitionManager.handleAlterPartitionResponse",
         .off = "after a metadata update the leader queues a second change; the response to the "
                "first removes it from the queue, so it stays pending forever",
         .on = "the leader submits the next change only after the response arrives",
         .judge = "isr-full"}));
    rows.push_back(row(
        rule::equal_epoch_completes_isr_change,
        {.name = "equal-epoch-completes-isr-change",
         .doc = "How a leader handles the response to a no-op ISR change, which has an unchanged "
                "partition epoch.",
         .source = "KAFKA-12751",
         .read_in = "Partition.handleAlterPartitionUpdate",
         .off = "the leader ignores the response as stale, so the change stays pending forever",
         .on = "the response completes the change",
         .judge = "none with KRaft, where the partition epoch uniquely determines the ISR"}));
    rows.push_back(row(
        rule::high_watermark_after_isr_change,
        {.name = "hw-after-isr-change",
         .doc = "When the leader recomputes the high watermark after the ISR shrinks.",
         .source = "KAFKA-13091",
         .read_in = "Partition.handleAlterPartitionUpdate",
         .off = "the leader recomputes the high watermark on the next fetch that advances a "
                "follower's position",
         .on = "the leader recomputes the high watermark as soon as the controller commits the "
               "change",
         .judge = "produce.ack.latency: writes wait until the new ISR also arrives in a metadata "
                  "update"}));
    rows.push_back(row(
        rule::leader_checks_eligibility,
        {.name = "leader-checks-eligibility",
         .doc = "Whether a leader proposes a broker that is fenced or shutting down for the ISR.",
         .source = "KIP-841, KAFKA-13916",
         .read_in = "Partition.isReplicaIsrEligible",
         .off = "the leader proposes any follower that has caught up",
         .on = "the leader proposes only brokers that are active according to its metadata cache",
         .judge = "isr-members-alive, if the controller does not check either (see "
                  "isr-members-active)"}));
    rows.push_back(row(
        rule::leader_checks_broker_epoch,
        {.name = "leader-checks-broker-epoch",
         .doc = "Whether the leader associates a follower's position with the follower's broker "
                "epoch.",
         .source = "KIP-903",
         .read_in = "Replica.updateFetchStateOrThrow",
         .off = "Fetch and AlterPartition requests do not include the followers' broker epochs",
         .on = "the leader rejects fetches with a stale broker epoch, and includes each member's "
               "broker epoch in AlterPartition",
         .judge = "isr-has-committed, leader-has-committed"}));
    rows.push_back(row(
        rule::isr_change_from_one_snapshot,
        {.name = "isr-change-from-one-snapshot",
         .doc = "Whether an ISR expansion uses the broker epoch in which the follower caught up.",
         .source = "KAFKA-15221",
         .read_in = "Partition.addBrokerEpochToIsr",
         .off = "the leader uses the broker epoch that is registered when it builds the request",
         .on = "the leader reads the follower's position and broker epoch atomically",
         .judge = "isr-has-committed, leader-has-committed"}));
    rows.push_back(row(rule::high_watermark_stands_below_min_isr,
                       {.name = "hw-stands-below-min-isr",
                        .doc = "Whether the high watermark advances while the ISR is smaller than "
                               "min.insync.replicas.",
                        .source = "KAFKA-15583",
                        .read_in = "Partition.maybeIncrementLeaderHW",
                        .off = "the high watermark advances regardless of the size of the ISR",
                        .on = "the high watermark does not advance",
                        .judge = "uncommitted-read"}));
    rows.push_back(row(
        rule::high_watermark_ignores_ineligible,
        {.name = "hw-ignores-ineligible",
         .doc =
             "Whether a replica that is not eligible to join the ISR can block the high watermark.",
         .source = "KAFKA-15021",
         .read_in = "Partition.maybeIncrementLeaderHW",
         .off = "any recently caught-up replica blocks the high watermark for up to "
                "replica.lag.time.max.ms",
         .on = "a replica outside the ISR blocks the high watermark only if it is eligible to join",
         .judge = "produce latency increases while a broker shuts down"}));
    rows.push_back(row(
        rule::demoted_while_shutting_down,
        {.name = "demoted-while-shutting-down",
         .doc = "Whether a broker applies leadership changes during a controlled shutdown.",
         .source = "KAFKA-14296",
         .read_in = "ReplicaManager.applyLocalFollowersDelta",
         .off = "the broker keeps acting as leader for partitions that already have a new leader",
         .on = "the broker becomes a follower",
         .judge = "lost-write with acks=1; produce timeouts"}));
    rows.push_back(row(
        rule::latest_offset_waits_for_epoch_start,
        {.name = "latest-offset-waits-for-epoch-start",
         .doc = "How a new leader responds to ListOffsets for the latest offset before its high "
                "watermark reaches the start of its epoch.",
         .source = "KIP-207",
         .read_in = "Partition.fetchOffsetForTimestamp",
         .off =
             "the leader returns its high watermark, which may be lower than the previous leader's",
         .on = "the leader returns OFFSET_NOT_AVAILABLE",
         .judge = "hw-regress"}));
}

}  // namespace

void add_replication_switches(std::vector<Switch>& switches)
{
    switches.push_back(truncation());
    add_truncation_fixes(switches);
    add_isr_fixes(switches);
    switches.push_back(row(
        rule::session_caches_leader_epoch,
        {.name = "session-caches-leader-epoch",
         .doc = "Whether a fetch session caches each partition's current leader epoch and last "
                "fetched epoch.",
         .source = "KAFKA-9338",
         .read_in = "CachedPartition.updateRequestParams",
         .off = "incremental fetches are neither fenced by the leader epoch nor checked for "
                "divergence",
         .on = "the session caches both epochs from the last request that included the partition",
         .judge = "fetch-session-agrees; also committed-prefix-agree after a missed truncation"}));
}

std::string_view to_string(Truncation truncation)
{
    return find_switch("truncation")->values[static_cast<std::size_t>(truncation)].name;
}

}  // namespace odradek::kafka
