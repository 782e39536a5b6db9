// Switches of consumer groups: membership, assignment, offsets.
#include "model/base/switches/rules/groups.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_group_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::static_rejoin_rebalances,
        {.name = "static-rejoin-rebalances",
         .doc = "How the coordinator handles a static member that rejoins while the group leader "
                "is computing the assignment.",
         .source = "KAFKA-9801",
         .read_in = "GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin",
         .off = "the member joins the current generation with its new member id",
         .on = "the group rebalances, so the group leader learns the new member id",
         .judge =
             "group-owns-all: the partitions assigned to the old member id are not consumed"}));
    switches.push_back(row(
        rule::member_id_required,
        {.name = "member-id-required",
         .doc = "Whether a consumer must obtain a member id before it joins a group.",
         .source = "KIP-394",
         .read_in = "GroupMetadataManager.classicGroupJoinNewDynamicMember",
         .off =
             "the first JoinGroup request adds the member, and the response contains its member id",
         .on = "the first JoinGroup response assigns a member id, and the consumer must join again "
               "with that id",
         .judge = "group-rebalance-ends: each lost JoinGroup response leaves an orphaned member "
                  "that the group waits for"}));
    switches.push_back(row(
        rule::static_member_replaced,
        {.name = "static-member-replaced",
         .doc = "How the coordinator handles a static member that rejoins during a rebalance.",
         .source = "KAFKA-8500",
         .read_in = "ClassicGroup.replaceStaticMember",
         .off = "the coordinator adds a second member and keeps the previous instance",
         .on = "the member replaces its previous instance, which is fenced",
         .judge =
             "group-owns-all: the partitions assigned to the previous instance are not consumed"}));
    switches.push_back(
        row(rule::static_member_id_written,
            {.name = "static-member-id-written",
             .doc = "Whether the new member id of a rejoining static member is written to "
                    "__consumer_offsets.",
             .source = "KAFKA-10284",
             .read_in = "GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin",
             .off = "the coordinator keeps the new member id only in memory",
             .on = "the coordinator writes the new member id before it responds",
             .judge = "group-owns-all: the next coordinator loads the old member id and fences the "
                      "member"}));
    switches.push_back(row(
        rule::former_claims_count,
        {.name = "former-claims-count",
         .doc =
             "Which partitions a member of a cooperative group keeps after it misses a generation.",
         .source = "KAFKA-14639",
         .read_in = "AbstractStickyAssignor.allSubscriptionsEqual",
         .off = "the member's partitions are immediately assigned to other members while it is "
                "still consuming them",
         .on = "the member keeps the partitions that no member claims in a later generation",
         .judge = "group-single-owner"}));
    switches.push_back(row(
        rule::revoked_not_fetched,
        {.name = "revoked-not-fetched",
         .doc = "Whether a member keeps fetching while it commits offsets before a rebalance.",
         .source = "KAFKA-14196",
         .read_in = "ConsumerCoordinator.maybeMarkPartitionsPendingRevocation",
         .off = "the member keeps fetching, and the commit does not cover the new records",
         .on = "the member stops fetching from partitions that are pending revocation",
         .judge = "group.records.repeated: the next owner reprocesses records although no member "
                  "failed"}));
    switches.push_back(
        row(rule::whole_log_loaded,
            {.name = "whole-log-loaded",
             .doc = "How much of its __consumer_offsets partition a new coordinator loads.",
             .source = "KAFKA-5600",
             .read_in = "CoordinatorLoaderImpl.doLoad",
             .off = "the coordinator loads only the first segment",
             .on = "the coordinator loads the entire log",
             .judge = "committed-offset-monotonic: committed offsets revert to old values"}));
    switches.push_back(row(
        rule::rebalancing_groups_keep_offsets,
        {.name = "rebalancing-groups-keep-offsets",
         .doc = "Whether committed offsets can expire while their group is rebalancing.",
         .source = "KAFKA-13636",
         .read_in = "ClassicGroup.offsetExpirationCondition",
         .off = "offsets older than the retention period expire, because the group's subscriptions "
                "are unknown during a rebalance",
         .on = "offsets do not expire during a rebalance",
         .judge = "committed-offset-monotonic, offset-retention-kept"}));
    switches.push_back(
        row(rule::loaded_offsets_keep_retention,
            {.name = "loaded-offsets-keep-retention",
             .doc = "When a committed offset that the coordinator loaded from the log expires.",
             .source = "KAFKA-8069",
             .read_in = "OffsetMetadataManager.cleanupExpiredOffsets",
             .off = "the offset expires at the next retention check, as if it had an expiration "
                    "timestamp in the past",
             .on = "the offset has the normal retention period",
             .judge = "offset-retention-kept"}));
    switches.push_back(
        row(rule::failed_lookup_forgotten,
            {.name = "failed-lookup-forgotten",
             .doc = "How a consumer handles a failed coordinator lookup.",
             .source = "KAFKA-10793",
             .read_in = "AbstractCoordinator.lookupCoordinator",
             .off = "the consumer waits forever for the failed lookup",
             .on = "the consumer retries the lookup",
             .judge = "groups-stable is not reached: the consumer never joins its group"}));
    switches.push_back(row(
        rule::position_validated,
        {.name = "position-validated",
         .doc = "Whether a consumer checks for log truncation after a leader change.",
         .source = "KIP-320",
         .read_in = "SubscriptionState.maybeValidatePositionForCurrentLeader",
         .off = "the consumer continues from its position without validating it",
         .on = "the consumer requests the end offset of its last record's leader epoch, and "
               "rewinds to that offset if the log was truncated",
         .judge =
             "poll-skip: the consumer never reads the records that replaced the truncated ones"}));
    switches.push_back(row(
        rule::buffered_stay_in_session,
        {.name = "buffered-stay-in-session",
         .doc = "Whether a consumer fetches from a broker while records from other partitions on "
                "that broker are still buffered.",
         .source = "KAFKA-17182",
         .read_in = "AbstractFetch.prepareFetchRequests",
         .since = {4, 0},
         .off = "the consumer fetches, so the buffered partitions are removed from the fetch "
                "session and added again later",
         .on = "the consumer waits until the buffer is drained, then fetches all partitions",
         .judge = "none: the only cost is extra requests"}));
    switches.push_back(row(
        rule::dead_replicas_keep_racks,
        {.name = "dead-replicas-keep-racks",
         .doc = "Whether a rack-aware classic group rebalances when a broker goes offline or comes "
                "back online.",
         .source = "Kafka 4.4",
         .read_in = "PartitionRackInfo.equivalentTo",
         .since = {4, 4},
         .off = "the group leader triggers a rebalance, because the set of racks of the broker's "
                "partitions changes",
         .on = "the group does not rebalance, because an offline replica keeps its last known rack",
         .judge = "none: the only cost is extra rebalances, counted by group.rebalances"}));
    switches.push_back(row(
        rule::offsets_of_active_groups_kept,
        {.name = "offsets-of-active-groups-kept",
         .doc = "When the retention period of a committed offset starts.",
         .source = "KIP-211",
         .read_in = "ClassicGroup.offsetExpirationCondition",
         .off = "retention starts at the commit, even if the group has active members",
         .on = "retention starts when the group becomes empty or unsubscribes from the topic",
         .judge = "committed-offset-monotonic: the next owner of a long-idle partition finds no "
                  "committed offset and falls back to auto.offset.reset"}));
    switches.push_back(row(
        rule::transactional_commit_fenced,
        {.name = "transactional-commit-is-fenced",
         .doc = "Whether the coordinator accepts a transactional offset commit from a member that "
                "was removed from the group.",
         .source = "KIP-447",
         .read_in = "ClassicGroup.validateOffsetCommit",
         .off = "the coordinator accepts commits from any producer, so fencing relies on "
                "transactional.id alone",
         .on = "the coordinator accepts commits only from members of the current generation",
         .judge = "double-processing: a paused member resumes and commits records that another "
                  "member has already processed"}));
    switches.push_back(row(
        rule::exact_offset_errors,
        {.name = "exact-offset-errors",
         .doc = "The error that a producer receives when the group coordinator rejects its "
                "transactional offset commit.",
         .source = "KIP-1319",
         .read_in = "OffsetMetadataManager.validateTransactionalOffsetCommit",
         .since = {4, 4},
         .off = "the coordinator returns ILLEGAL_GENERATION regardless of the reason",
         .on = "the coordinator returns STALE_MEMBER_EPOCH or GROUP_ID_NOT_FOUND where they apply",
         .judge = "none: the producer aborts the transaction and continues in both cases"}));
    switches.push_back(row(
        rule::fetch_waits_for_transactions,
        {.name = "fetch-waits-for-transactions",
         .doc = "Whether OffsetFetch returns an offset while a transactional offset commit for the "
                "partition is pending.",
         .source = "KAFKA-9346",
         .read_in = "OffsetMetadataManager.fetchOffsets",
         .off = "the new owner of the partition receives the offset from before the transaction",
         .on = "the new owner of the partition must retry until the transaction completes",
         .judge = "double-processing: the new owner reprocesses records that the transaction has "
                  "committed"}));
    switches.push_back(row(
        rule::later_commit_wins,
        {.name = "later-commit-wins",
         .doc = "Which offset applies when a transactional and a non-transactional commit overlap.",
         .source = "KAFKA-5247",
         .read_in = "OffsetMetadataManager.replayEndTransactionMarker",
         .off = "the commit that completed last applies, until the log is reloaded",
         .on = "the commit that comes later in the log applies",
         .judge = "committed-offset-monotonic: the committed offset decreases, then increases "
                  "again after a coordinator failover"}));
    switches.push_back(row(
        rule::commit_checked_when_written,
        {.name = "commit-checked-when-written",
         .doc = "When the group coordinator validates the membership in a transactional offset "
                "commit.",
         .source = "KAFKA-15784",
         .read_in = "GroupCoordinatorService.commitTransactionalOffsets",
         .off = "membership is validated only before the transaction coordinator verifies the "
                "transaction",
         .on = "membership is validated after the transaction is verified, when the offsets are "
               "written",
         .judge = "double-processing: the group rebalances during verification, and two members "
                  "process the same records"}));
    switches.push_back(row(
        rule::marker_waits_for_offsets,
        {.name = "marker-waits-for-offsets",
         .doc =
             "When a broker acknowledges a transaction marker for a __consumer_offsets partition.",
         .source = "KAFKA-17507",
         .read_in = "GroupCoordinatorService.completeTransaction",
         .off = "the broker responds when the marker is written, shortly before the transaction's "
                "offsets are applied",
         .on = "the broker responds after the transaction's offsets are applied",
         .judge = "lost-processing: the offsets of the next transaction are applied too, even "
                  "though that transaction aborts"}));
}

}  // namespace odradek::kafka
