// Switches of consumer groups of KIP-848.
#include "model/base/switches/rules/consumer_groups.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_consumer_group_switches(std::vector<Switch>& switches)
{
    switches.push_back(
        row(rule::released_before_assigned,
            {.name = "released-before-assigned",
             .doc = "When a KIP-848 coordinator assigns a partition to its next owner.",
             .source = "KIP-848",
             .read_in = "CurrentAssignmentBuilder.computeNextAssignment",
             .off = "the partition is assigned as soon as the target assignment changes",
             .on = "the partition is assigned after the previous owner has revoked it",
             .judge = "group-single-owner: two members consume the same partition"}));
    switches.push_back(row(
        rule::commit_needs_member_epoch,
        {.name = "commit-needs-member-epoch",
         .doc = "Whether a KIP-848 coordinator validates the member epoch of an offset commit.",
         .source = "KIP-848",
         .read_in = "ConsumerGroup.validateOffsetCommit",
         .off = "the coordinator accepts commits from any client that names the group",
         .on = "the coordinator accepts commits only from members with a valid member epoch",
         .judge = "committed-offset-monotonic: a former member overwrites newer offsets with stale "
                  "ones"}));
    switches.push_back(row(
        rule::rebalance_timeout_enforced,
        {.name = "rebalance-timeout-enforced",
         .doc = "How a KIP-848 coordinator handles a member that does not revoke its partitions.",
         .source = "KIP-848",
         .read_in = "GroupMetadataManager.scheduleConsumerGroupRebalanceTimeout",
         .off = "the coordinator waits as long as the member sends heartbeats",
         .on = "the coordinator removes the member after its max.poll.interval.ms",
         .judge = "group-rebalance-ends"}));
    switches.push_back(row(
        rule::committed_before_fetched,
        {.name = "committed-before-fetched",
         .doc = "When a KIP-848 consumer auto-commits offsets.",
         .source = "KAFKA-18641",
         .read_in = "CommitRequestManager.updateTimerAndMaybeCommit",
         .since = {4, 0},
         .off = "the consumer can commit at any time, including records that the application is "
                "still processing",
         .on = "the consumer commits in the next poll(), after the application has processed the "
               "previous records",
         .judge = "lost-processing: the application stops, and records below the committed offset "
                  "are never processed"}));
    switches.push_back(row(
        rule::refused_offsets_asked_again,
        {.name = "refused-offsets-asked-again",
         .doc = "How a KIP-848 member handles an OffsetFetch request that fails because its member "
                "epoch has changed.",
         .source = "Platformatic 267",
         .read_in = "CommitRequestManager.fetchOffsetsWithRetries",
         .off = "the member assumes that there are no committed offsets",
         .on = "the member retries with its new epoch",
         .judge = "committed-offset-monotonic: the member falls back to auto.offset.reset"}));
    switches.push_back(row(
        rule::balanced_assignment_stays,
        {.name = "balanced-assignment-stays",
         .doc =
             "Which partitions the server-side uniform assignor moves when members join or leave.",
         .source = "KAFKA-18688",
         .read_in = "UniformHomogeneousAssignmentBuilder.maybeRevokePartitions",
         .since = {4, 0},
         .off = "the assignor also takes partitions from members that do not exceed their share",
         .on = "the assignor moves only the partitions that exceed a member's share",
         .judge = "group-moves-few"}));
    switches.push_back(
        row(rule::downgrade_heeds_subscription,
            {.name = "downgrade-heeds-subscription",
             .doc = "Whether a group rebalances when a static classic member with a different "
                    "subscription replaces its last KIP-848 member.",
             .source = "KAFKA-19546",
             .read_in = "GroupMetadataManager.convertToClassicGroup",
             .since = {4, 1},
             .off = "the group downgrades to the classic protocol and keeps its assignment",
             .on = "the group downgrades to the classic protocol and rebalances",
             .judge = "group-owns-all: no member consumes the newly subscribed topic"}));
    switches.push_back(row(
        rule::fenced_member_joins_at_once,
        {.name = "fenced-member-joins-at-once",
         .doc = "Whether a KIP-848 member that was fenced because of its epoch can rejoin "
                "immediately.",
         .source = "KAFKA-19233",
         .read_in = "GroupMetadataManager.throwIfConsumerGroupMemberEpochIsInvalid",
         .since = {4, 2},
         .off = "the coordinator rejects epoch 0 until the member's session expires, and the "
                "member retries without backoff",
         .on = "the coordinator accepts the member immediately",
         .judge = "group.idle.time: the member's partitions are not consumed for a full session "
                  "timeout"}));
    switches.push_back(row(
        rule::taken_back_at_once,
        {.name = "taken-back-at-once",
         .doc = "When a KIP-848 member regains a partition that it has just revoked and that is "
                "back in its target assignment.",
         .source = "KAFKA-19449",
         .read_in = "CurrentAssignmentBuilder.computeNextAssignment",
         .since = {4, 1},
         .off = "the member regains the partition on its next heartbeat, because it still counts "
                "as the previous owner until then",
         .on = "the member regains the partition immediately",
         .judge = "group.idle.time: the partition is not consumed for one heartbeat interval"}));
    switches.push_back(row(
        rule::epoch_stays_till_all_given,
        {.name = "epoch-stays-till-all-is-given",
         .doc =
             "The epoch of a KIP-848 member that has revoked some partitions and must revoke more.",
         .source = "Kafka 4.2",
         .read_in = "CurrentAssignmentBuilder.build",
         .since = {4, 2},
         .off = "the member advances to the next epoch",
         .on = "the member stays in its current epoch",
         .judge = "none: commits are rejected until the member learns its new epoch, and are then "
                  "retried"}));
    switches.push_back(row(
        rule::older_commit_of_owned,
        {.name = "older-commit-of-owned",
         .doc = "Whether the coordinator accepts an offset commit that a KIP-848 member sent "
                "before it learned its new epoch.",
         .source = "KIP-1251",
         .read_in = "ConsumerGroup.createAssignmentEpochValidator",
         .since = {4, 3},
         .off = "the commit fails with STALE_MEMBER_EPOCH",
         .on = "the commit succeeds if the member has owned the partitions since the epoch in the "
               "request",
         .judge =
             "none: the member retries with the new epoch, unless the application stops first"}));
    switches.push_back(row(
        rule::failed_heartbeat_backs_off,
        {.name = "failed-heartbeat-backs-off",
         .doc = "When a KIP-848 member retries a failed heartbeat.",
         .source = "KAFKA-19813",
         .read_in = "AbstractHeartbeatRequestManager.heartbeatRequestState",
         .since = {4, 2},
         .off = "half of the retries are immediate and the rest wait retry.backoff.max.ms, because "
                "max.poll.interval.ms is used as the jitter",
         .on = "the member retries with exponential backoff, from retry.backoff.ms up to "
               "retry.backoff.max.ms",
         .judge = "none: the only cost is extra requests"}));
    switches.push_back(row(
        rule::assignments_wait,
        {.name = "assignments-wait",
         .doc =
             "When the coordinator computes a new target assignment after a KIP-848 group changes.",
         .source = "KIP-1263",
         .read_in = "GroupMetadataManager.canComputeNextTargetAssignment",
         .since = {4, 3},
         .off = "the coordinator computes the assignment immediately",
         .on = "the coordinator computes the assignment on the first heartbeat at least "
               "group.consumer.assignment.interval.ms after the previous assignment",
         .judge = "none: with the switch on, members that join in quick succession wait one more "
                  "heartbeat and fewer partitions move"}));
    switches.push_back(row(
        rule::unsubscribed_taken_at_once,
        {.name = "unsubscribed-taken-at-once",
         .doc = "When a KIP-848 member must revoke the partitions of a topic that it has "
                "unsubscribed from.",
         .source = "KAFKA-19431",
         .read_in = "CurrentAssignmentBuilder.updateCurrentAssignment",
         .since = {4, 2},
         .off = "the member revokes the partitions when the group gets a new target assignment",
         .on = "the member revokes the partitions as soon as it reports its new subscription",
         .judge = "none: the new target assignment is computed immediately unless assignments-wait "
                  "is on"}));
    switches.push_back(
        row(rule::full_group_takes_replacement,
            {.name = "full-group-takes-replacement",
             .doc = "Whether a static member can rejoin a full KIP-848 group with a new member id.",
             .source = "Kafka 4.4",
             .read_in = "GroupMetadataManager.throwIfConsumerGroupIsFull",
             .since = {4, 4},
             .off = "the member counts as an additional member and receives GROUP_MAX_SIZE_REACHED",
             .on = "the member replaces its previous instance",
             .judge = "group-owns-all: the member's partitions are not consumed"}));
    switches.push_back(row(
        rule::new_assignor_counts,
        {.name = "new-assignor-counts",
         .doc = "When a KIP-848 group switches to a new server-side assignor that its members have "
                "selected.",
         .source = "Kafka 4.4",
         .read_in = "GroupMetadataManager.hasPreferredServerAssignorChanged",
         .since = {4, 4},
         .off = "the new assignor takes effect at the next unrelated change to the group",
         .on = "the new assignor takes effect immediately",
         .judge = "none: every partition has an owner in both cases"}));
}

}  // namespace odradek::kafka
