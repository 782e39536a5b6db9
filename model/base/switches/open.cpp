// Mends of holes that are open in Kafka's newest sources: off in every version. A run with them
// shows that nothing else is wrong; each has an exhibit.
#include "model/base/switches/rules/open.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_open_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::proposal_outlives_equal_epoch,
        {.name = "proposal-outlives-equal-epoch",
         .doc = "Whether a pending ISR change survives a metadata update with an unchanged "
                "partition epoch.",
         .source = "proposed fix to Partition.makeLeader, not in Kafka",
         .read_in = "Partition.makeLeader",
         .since = no_release,
         .off = "the leader discards its pending ISR change while the AlterPartition request is "
                "still in flight",
         .on = "the leader keeps its pending ISR change",
         .judge = "isr-within-maximal, isr-has-committed, lost-write: the high watermark advances "
                  "without a replica that the controller has added to the ISR"}));
    switches.push_back(row(
        rule::reelected_leader_forgets_followers,
        {.name = "reelected-leader-forgets-followers",
         .doc = "Whether a re-elected leader resets its follower state if it missed the epoch of "
                "an intermediate leader.",
         .source = "proposed fix to Replica.resetReplicaState, not in Kafka",
         .read_in = "Replica.resetReplicaState",
         .since = no_release,
         .off = "the leader keeps using the followers' log end offsets from its earlier epoch",
         .on = "the leader discards the followers' log end offsets, because followers may have "
               "truncated in the missed epoch",
         .judge = "isr-has-committed, lost-write: the leader commits records that a follower "
                  "truncated under the intermediate leader"}));
    switches.push_back(row(
        rule::recovery_stops_at_a_gap,
        {.name = "recovery-stops-at-a-gap",
         .doc =
             "Whether log recovery verifies that each segment starts where the previous one ends.",
         .source = "proposed fix to LogLoader.recoverLog, not in Kafka",
         .read_in = "LogLoader.recoverLog",
         .since = no_release,
         .off = "each segment is recovered independently, so a segment that lost its tail leaves a "
                "gap in the log",
         .on = "recovery deletes the segments after a gap, unless the topic is compacted",
         .judge =
             "lost-write, isr-has-committed: a replica with a gap in its log counts as in sync"}));
    switches.push_back(row(
        rule::stale_epoch_registers_again,
        {.name = "stale-epoch-registers-again",
         .doc = "Whether a broker registers again after STALE_BROKER_EPOCH. This error occurs when "
                "a delayed registration from its previous incarnation replaces the current one "
                "before its session starts.",
         .source = "proposed fix to BrokerLifecycleManager, not in Kafka",
         .read_in = "BrokerLifecycleManager.sendBrokerHeartbeat",
         .since = no_release,
         .off = "the controller rejects the broker's heartbeats until the broker is restarted",
         .on = "the broker registers again",
         .judge = "replicas-identical-after-settle, isr-full: a running broker never rejoins the "
                  "cluster"}));
    switches.push_back(row(
        rule::log_start_written_at_once,
        {.name = "log-start-written-at-once",
         .doc = "When the new log start offset is checkpointed after DeleteRecords.",
         .source = "proposed fix to UnifiedLog.maybeIncrementLogStartOffset, not in Kafka",
         .read_in = "UnifiedLog.maybeIncrementLogStartOffset",
         .since = no_release,
         .off = "the offset is checkpointed every log.flush.start.offset.checkpoint.interval.ms",
         .on = "the offset is checkpointed immediately, so the low watermark in the response is "
               "durable",
         .judge = "deleted-stays-deleted, isr-has-committed: deleted records reappear after a "
                  "crash, and a follower can truncate them"}));
    switches.push_back(row(
        rule::coordinator_loads_committed,
        {.name = "coordinator-loads-what-is-committed",
         .doc = "Whether a new transaction coordinator waits for its log to be committed before it "
                "acts on the contents.",
         .source = "proposed fix to TransactionStateManager.loadTransactionMetadata, not in Kafka",
         .read_in = "TransactionStateManager.loadTransactionMetadata",
         .since = no_release,
         .off = "the coordinator loads up to the log end offset and immediately completes prepared "
                "transactions",
         .on = "the coordinator loads the log after the high watermark reaches the start of the "
               "leader epoch",
         .judge = "txn-atomic: markers are written for a decision that is lost in a failover, and "
                  "the next coordinator makes the opposite decision"}));
    switches.push_back(
        row(rule::late_commit_fenced,
            {.name = "late-commit-is-fenced",
             .doc = "The error for a commit that arrives after its transaction timed out and was "
                    "aborted (transaction.version 2).",
             .source = "KAFKA-20785, unresolved",
             .read_in = "TransactionCoordinator.endTransaction",
             .since = no_release,
             .off = "the coordinator returns INVALID_TXN_STATE",
             .on = "the coordinator returns PRODUCER_FENCED",
             .judge = "fenced-is-told: a fenced producer receives an error that indicates an "
                      "application bug"}));
    switches.push_back(row(
        rule::unclean_leader_cuts_to_stable,
        {.name = "unclean-leader-cuts-to-stable",
         .doc = "How a leader handles the open transactions in its log after an unclean election.",
         .source = "KAFKA-7408, proposed fix",
         .read_in = "Partition.makeLeader",
         .since = no_release,
         .off = "the leader waits for markers that may have been lost and that no coordinator will "
                "resend",
         .on = "the leader truncates its log to the last stable offset and rewrites the truncated "
               "markers",
         .judge = "hanging-transaction: the last stable offset never advances"}));
    switches.push_back(row(
        rule::commits_in_order,
        {.name = "commits-in-order",
         .doc = "Whether the group coordinator detects a member's offset commits arriving out of "
                "order.",
         .source = "proposed fix to ClassicGroup.validateOffsetCommit, not in Kafka",
         .read_in = "ClassicGroup.validateOffsetCommit",
         .since = no_release,
         .off = "the last commit to arrive applies, even if the member has abandoned that request",
         .on = "the coordinator rejects a commit that the member sent before one that was already "
               "applied",
         .judge = "committed-offset-monotonic: a commit from an abandoned connection is applied "
                  "after a newer commit"}));
    switches.push_back(row(
        rule::revoked_is_committed,
        {.name = "revoked-is-committed",
         .doc = "Whether a cooperative consumer with auto-commit commits its offsets just before "
                "it revokes partitions.",
         .source = "proposed fix to ConsumerCoordinator.onJoinComplete, not in Kafka",
         .read_in = "ConsumerCoordinator.onJoinComplete",
         .since = no_release,
         .off = "the consumer commits only before it rejoins, and keeps consuming until the "
                "revocation",
         .on = "the consumer stops fetching the partitions and commits their offsets before it "
               "revokes them",
         .judge = "group.records.repeated: the next owner reprocesses records"}));
    switches.push_back(row(
        rule::coordinator_awaits_its_record,
        {.name = "coordinator-awaits-its-record",
         .doc = "How long a transaction coordinator waits for a state change to be replicated.",
         .source = "proposed fix to TransactionStateManager.appendTransactionToLog, not in Kafka",
         .read_in = "TransactionStateManager.appendTransactionToLog",
         .since = no_release,
         .off = "the coordinator waits up to the transaction timeout, then continues as if the "
                "change had not been written",
         .on = "the coordinator waits until the outcome of the write is known",
         .judge = "coordinator-agrees-with-log, txn-atomic: the change is replicated later, and "
                  "the next coordinator loads it"}));
    switches.push_back(row(
        rule::deposed_coordinator_silent,
        {.name = "deposed-coordinator-is-silent",
         .doc = "Whether a group coordinator confirms its leadership before it responds to "
                "OffsetFetch.",
         .source = "proposed fix to GroupCoordinatorService.fetchOffsets, not in Kafka",
         .read_in = "GroupCoordinatorService.fetchOffsets",
         .since = no_release,
         .off = "a coordinator that does not know that it was deposed returns stale offsets",
         .on = "the coordinator writes a no-op record and responds after the record is replicated",
         .judge = "double-processing, committed-offset-monotonic: after an abort, the application "
                  "rewinds to a stale offset and commits to the new coordinator"}));
    switches.push_back(row(
        rule::every_member_has_a_session,
        {.name = "every-member-has-a-session",
         .doc = "Whether a member of a KIP-848 group has a session timer after the write for its "
                "join or leave times out.",
         .source = "proposed fix to GroupMetadataManager's timers, not in Kafka",
         .read_in = "GroupMetadataManager.scheduleConsumerGroupSessionTimeout",
         .since = no_release,
         .off = "the member never expires: a classic member's timer starts only if its join is "
                "replicated in time, and a timer is cancelled before the leave is written",
         .on = "every member has a session timer",
         .judge = "group-rebalance-ends: the member never acknowledges its target assignment"}));
    switches.push_back(row(
        rule::forgotten_member_owns_nothing,
        {.name = "forgotten-member-owns-nothing",
         .doc = "How a KIP-848 group handles a cooperative classic member that rejoins without "
                "knowing that it was removed.",
         .source = "proposed fix to classicGroupJoinToConsumerGroup, not in Kafka",
         .read_in = "GroupMetadataManager.classicGroupJoinToConsumerGroup",
         .since = no_release,
         .off = "the member rejoins with its old member id and keeps its partitions until it "
                "receives a new assignment",
         .on = "the member receives UNKNOWN_MEMBER_ID, as in a classic group, and releases all its "
               "partitions first",
         .judge = "committed-offset-monotonic: the member commits offsets for partitions that "
                  "other members now own"}));
    switches.push_back(row(
        rule::answers_before_leaving_ignored,
        {.name = "answers-before-leaving-ignored",
         .doc = "How a KIP-848 member that has left and rejoined its group handles the response to "
                "a heartbeat that it sent before leaving.",
         .source = "proposed fix to AbstractHeartbeatRequestManager.onResponse, not in Kafka",
         .read_in = "AbstractHeartbeatRequestManager.onResponse",
         .since = no_release,
         .off = "the member applies the stale assignment, although other members now own the "
                "partitions",
         .on = "the member ignores the response",
         .judge = "group-single-owner: two members own the same partitions"}));
    switches.push_back(
        row(rule::target_counts_as_owned,
            {.name = "target-counts-as-owned",
             .doc = "Which partitions a KIP-848 member reports as owned while it reconciles its "
                    "assignment.",
             .source = "proposed fix to ConsumerHeartbeatRequestManager, not in Kafka",
             .read_in = "ConsumerHeartbeatRequestManager.buildHeartbeatRequest",
             .since = no_release,
             .off = "the member reports only its current partitions, so the coordinator can "
                    "immediately reassign a partition that the member is about to acquire",
             .on = "the member also reports the partitions that it is about to acquire",
             .judge = "group-single-owner: the response that withdraws a partition is lost, so the "
                      "member still acquires it"}));
    switches.push_back(row(
        rule::removed_replica_not_eligible,
        {.name = "removed-replica-not-eligible",
         .doc = "Whether a replica that a reassignment removes stays in the eligible leader "
                "replicas (ELR).",
         .source = "proposed fix to PartitionChangeBuilder.maybePopulateTargetElr, not in Kafka",
         .read_in = "PartitionChangeBuilder.maybePopulateTargetElr",
         .since = no_release,
         .off = "the replica stays in the ELR, so if it is added back it can be elected with an "
                "empty log",
         .on = "the replica is removed from the ELR",
         .judge = "elr-holds-committed, lost-write: the empty replica is elected when no other "
                  "replica is available"}));
    switches.push_back(row(
        rule::reassignment_keeps_leader,
        {.name = "reassignment-keeps-leader",
         .doc = "Whether a reassignment completes although the metadata places its new replicas in "
                "log directories that are not online.",
         .source = "proposed fix to PartitionChangeBuilder and TopicDelta.localChanges, not in "
                   "Kafka",
         .read_in = "PartitionChangeBuilder.completeReassignmentIfNeeded",
         .since = no_release,
         .off = "the reassignment completes without a leader, and an added replica corrects its "
                "directory only then",
         .on = "the reassignment waits until a remaining replica can lead, and an added replica "
               "corrects its directory at once",
         .judge = "led-when-possible, unseen: the partition stays offline after a move to a broker "
                  "whose disk was replaced"}));
    switches.push_back(row(
        rule::leadership_awaits_registration,
        {.name = "leadership-awaits-registration",
         .doc = "Whether a KRaft broker that restarts within its session resumes that session's "
                "leaderships before it is registered.",
         .source = "proposed fix to BrokerMetadataPublisher.onMetadataUpdate, not in Kafka",
         .read_in = "BrokerServer.startup",
         .since = no_release,
         .off = "the broker leads again in the same epochs; its port is closed, but its "
                "coordinators append records and send transaction markers",
         .on = "the broker only follows other leaders until it is registered",
         .judge = "offset-epoch-unique, double-processing: after a power loss, a coordinator "
                  "writes another record at the offset of a commit"}));
    switches.push_back(row(
        rule::static_rejoin_heeds_subscription,
        {.name = "static-rejoin-heeds-subscription",
         .doc = "Whether a classic group rebalances when a static member rejoins with a different "
                "subscription.",
         .source = "KAFKA-12759, unresolved",
         .read_in = "GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin",
         .since = no_release,
         .off = "the member keeps its previous assignment",
         .on = "the group rebalances",
         .judge = "group-owns-all: no member consumes the newly subscribed topics"}));
    switches.push_back(row(
        rule::retried_commit_is_worked_on,
        {.name = "retried-commit-is-worked-on",
         .doc = "Which offsets a KIP-848 consumer commits when it retries a failed auto-commit "
                "before a rebalance.",
         .source = "proposed fix to CommitRequestManager, not in Kafka",
         .read_in = "CommitRequestManager.autoCommitSyncBeforeRebalanceWithRetries",
         .since = no_release,
         .off = "the consumer commits its current positions, including records that the "
                "application is still processing",
         .on = "the consumer commits only the records that the application had processed by its "
               "last poll()",
         .judge = "lost-processing: the application stops, and records below the committed offset "
                  "are never processed"}));
    switches.push_back(row(
        rule::auto_commit_omits_current_poll,
        {.name = "auto-commit-omits-current-poll",
         .doc = "Which offsets the periodic auto-commit of a KIP-848 consumer includes, since 4.2.",
         .source = "proposed fix to AsyncKafkaConsumer, not in Kafka",
         .read_in = "AsyncKafkaConsumer.collectFetch",
         .since = no_release,
         .off = "poll() returns buffered records before the background thread reads the positions, "
                "so the commit includes those records",
         .on = "the commit includes only the records of earlier poll() calls",
         .judge = "lost-processing: the application stops, and records below the committed offset "
                  "are never processed"}));
    switches.push_back(row(
        rule::written_isr_recognized,
        {.name = "written-isr-recognized",
         .doc = "How a ZooKeeper-mode controller handles an ISR write that succeeded, but whose "
                "response was lost and whose retry fails with a version conflict or, for a new "
                "partition, with NODEEXISTS.",
         .source = "proposed fix to KafkaController.tryProcessAlterPartition, not in Kafka",
         .read_in = "KafkaController.tryProcessAlterPartition",
         .since = no_release,
         .off = "the controller returns INVALID_UPDATE_VERSION and keeps the old version, so the "
                "leader waits for an update that never arrives; a new partition gets no leader",
         .on = "the controller reads the znode and recognizes its own write",
         .judge = "isr-full is not reached: the ISR cannot change until the next election"}));
    switches.push_back(row(
        rule::states_in_zookeepers_epoch,
        {.name = "states-in-zookeepers-epoch",
         .doc = "The controller epoch that a KRaft controller writes to partition states in "
                "ZooKeeper while a migration can still be rolled back.",
         .source = "KAFKA-20488, unresolved",
         .read_in = "ZkTopicMigrationClient.updateTopicPartitions",
         .since = no_release,
         .off = "the controller writes the quorum epoch; after a rollback, a ZooKeeper-mode "
                "controller with a lower epoch attributes the states to a newer controller and "
                "elects no leaders",
         .on = "the controller writes the value of /controller_epoch, which the next controller "
               "increments",
         .judge = "produce.ack.latency: after a rollback, a partition whose leader fails is "
                  "unavailable until that leader returns"}));
    switches.push_back(row(
        rule::last_in_sync_not_called_off,
        {.name = "last-in-sync-not-called-off",
         .doc = "How a ZooKeeper-mode controller handles the cancellation of a reassignment when "
                "only the added replicas are in sync.",
         .source = "KAFKA-14424, unresolved",
         .read_in = "KafkaController.processApiPartitionReassignment",
         .since = no_release,
         .off = "the controller deletes the only in-sync replicas",
         .on = "the controller rejects the cancellation, because it would require an unclean "
               "election",
         .judge = "lost-write: records that only the added replicas had are lost, and no replica "
                  "is eligible to lead"}));
    switches.push_back(row(
        rule::bump_waits_for_earlier,
        {.name = "bump-waits-for-earlier",
         .doc = "Whether an idempotent producer bumps its epoch after OUT_OF_ORDER_SEQUENCE_NUMBER "
                "while an earlier batch is still in flight.",
         .source = "KAFKA-14034, unresolved",
         .read_in = "TransactionManager.canRetry",
         .since = no_release,
         .off = "the producer bumps its epoch if the rejected batch follows the last acknowledged "
                "one, and renumbers the earlier batch although it may have been written",
         .on = "the producer keeps its epoch and retries the batch in order",
         .judge = "duplicate: a batch that was written in the old epoch is written again in the "
                  "new epoch"}));
    switches.push_back(row(
        rule::copy_found_in_log,
        {.name = "copy-found-in-log",
         .doc = "How a KRaft controller resumes a migration if its predecessor copied the metadata "
                "but failed before recording that in /migration.",
         .source = "proposed fix to KRaftMigrationDriver, not in Kafka",
         .read_in = "KRaftMigrationDriver.WaitForControllerQuorumEvent",
         .since = no_release,
         .off = "the migration driver stays inactive while /controller is claimed, so brokers in "
                "ZooKeeper mode have no controller",
         .on = "the controller finds the copy in its metadata log and takes over normally",
         .judge =
             "led-when-possible: brokers in ZooKeeper mode do not learn of leader elections"}));
    switches.push_back(row(
        rule::driver_begins_anew,
        {.name = "driver-begins-anew",
         .doc = "How a KRaft controller recovers when its ZooKeeper session expires or a response "
                "is lost while it is writing a change.",
         .source = "proposed fix to KRaftMigrationDriver, not in Kafka",
         .read_in = "KafkaZkClient.retryMigrationRequestsUntilConnected",
         .since = no_release,
         .off = "the change is dropped and never reaches the brokers in ZooKeeper mode. If only "
                "the response was lost, the cached version of /migration is stale, and all later "
                "writes fail until the quorum leader changes",
         .on = "the controller reclaims leadership in ZooKeeper, reconciles ZooKeeper with the "
               "metadata log, and sends full metadata to the brokers",
         .judge = "led-when-possible, zookeeper-agrees-with-log: brokers in ZooKeeper mode do not "
                  "learn of leader elections"}));
    switches.push_back(row(
        rule::producer_begins_at_zero,
        {.name = "producer-begins-at-zero",
         .doc = "The first sequence number that a leader accepts from a producer for which it has "
                "no state.",
         .source = "KAFKA-19880, unresolved",
         .read_in = "ProducerAppendInfo.checkSequence",
         .since = no_release,
         .off = "the leader accepts any sequence number, because the state may have been deleted "
                "with the producer's records",
         .on = "the leader accepts only sequence number 0",
         .judge = "nonmonotonic-send: a new leader without producer state appends a producer's "
                  "second batch before its first"}));
    switches.push_back(row(
        rule::shared_quota_is_owed,
        {.name = "shared-quota-is-owed",
         .doc = "How long a producer is throttled when it exceeds a quota that it shares with "
                "other clients.",
         .source = "proposed fix to ClientQuotaManager, not in Kafka",
         .read_in = "QuotaUtils.throttleTime",
         .since = no_release,
         .off = "the throttle time assumes that no client sends in the meantime; the others keep "
                "sending, and the excess is forgotten when its window expires",
         .on = "the throttle time also covers all earlier excess traffic",
         .judge = "client-quota-held: the combined traffic stays above the quota indefinitely"}));
}

}  // namespace odradek::kafka
