// The known bugs of producers, transactions and consumer groups.
#include "model/base/catalog/causes/cause_table.h"
#include "model/base/catalog/causes/invariant_sets.h"

namespace odradek::kafka {

constexpr CauseRow client_cause_rows[] = {
    {.name = "bump-waits-for-earlier",
     .title = "an epoch bump repeats a batch in flight",
     .summary = "An idempotent producer bumps its epoch while an earlier batch is in flight, and "
                "writes that batch again.",
     .breaks = "duplicate nonmonotonic-send"},
    {.name = "producer-begins-at-zero",
     .title = "a new producer's second batch overtakes the first",
     .summary = "A partition accepts any first sequence number from an unknown producer, so the "
                "second batch can overtake the first.",
     .ticket = "KAFKA-15591",
     .breaks = "produce.records.failed nonmonotonic-send key-order duplicate"},
    {.name = "request-outlives-producer",
     .category = CauseCategory::design,
     .title = "a killed producer's request arrives after its successor's",
     .summary = "Idempotence orders only the batches of one instance, and a broker still appends "
                "those of a dead one.",
     .pattern = "a leader appends a batch of a producer after one of its next instance",
     .settings = "transactional.id",
     .workaround = "give the producer a transactional.id",
     .scope = CauseScope::topic},
    {.name = "first-sequence-in-transaction",
     .title = "a transaction's second batch overtakes the first",
     .summary = "A partition accepts any first sequence number in a transaction.",
     .breaks = "nonmonotonic-send"},
    {.name = "split-again-in-halves",
     .title = "an oversized batch is split without getting smaller",
     .breaks = "produce.ack.latency work-mostly-fails",
     .settings = "batch.size max.message.bytes",
     .workaround = "keep batch.size below the topic's max.message.bytes",
     .scope = CauseScope::topic},
    {.name = "clean-restart-forgets-sequences",
     .title = "a restart forgets recent sequence numbers",
     .summary =
         "A producer snapshot holds only the last batch of each producer. A broker that loads it "
         "rejects the retry of an earlier batch, and the producer writes it again in a new epoch.",
     .pattern = "a broker reloads its producer state and then rejects a known producer's sequence"},
    {.name = "deleted-batch-written-again",
     .title = "the retry of a deleted batch is accepted",
     .summary =
         "A replica that rebuilds its producer state after a restart or truncation can forget the "
         "batches below its log start offset. It then accepts the retry of such a batch as new.",
     .pattern = "a replica rebuilds its producer state, and then appends the retry of a batch "
                "below its log start offset"},
    {.name = "expired-batch-bumps-epoch",
     .title = "an expired batch makes later ones repeat",
     .summary = "When a request fails after a batch's delivery.timeout.ms, an idempotent producer "
                "bumps its epoch and renumbers the later batches, although they may have been "
                "written. Simulated only; not confirmed with a real client.",
     .pattern = "a producer gives up a batch, and writes a later one again in a new epoch"},
    {.name = "late-commit-is-fenced",
     .title = "a late commit gets the wrong error",
     .summary = "A commit that arrives after the coordinator aborted the transaction, on a timeout "
                "or for a new producer, gets INVALID_TXN_STATE instead of PRODUCER_FENCED.",
     .breaks = "fenced-is-told"},
    {.name = "epoch-before-verification",
     .title = "a fenced batch gets the wrong error",
     .summary =
         "A batch from a fenced producer gets INVALID_TXN_STATE instead of INVALID_PRODUCER_EPOCH.",
     .breaks = "fenced-is-told"},
    {.name = "pending-before-producer-id",
     .title = "a new producer ID is rejected too early",
     .breaks = "fenced-is-told"},
    {.name = "producer-ids-in-log",
     .title = "a failover forgets a change of producer ID",
     .summary = "The transaction log omits the previous and next producer id, so a new coordinator "
                "rejects a producer whose epochs ran out.",
     .breaks = "fenced-for-a-reason"},
    {.name = "fence-takes-new-id",
     .title = "a transaction in the last epoch never ends",
     .summary = "A transaction that starts in the last producer epoch can never end.",
     .breaks = "hanging-transaction"},
    {.name = "ongoing-transaction-in-same-epoch",
     .title = "a batch joins the transaction of an older epoch",
     .breaks = "one-open-transaction hanging-transaction"},
    {.name = "marker-epoch-strictly-newer",
     .title = "a delayed marker ends the next transaction",
     .summary = "A delayed transaction marker ends the next transaction of the same producer.",
     .also_breaks = broken_by_wrong_marker,
     .companion = "marker-retry-idempotent"},
    {.name = "marker-retry-idempotent",
     .title = "a retried marker is rejected",
     .breaks = "hanging-transaction"},
    {.name = "marker-skipped-without-metadata",
     .title = "a new coordinator skips markers",
     .summary = "A broker can become a transaction coordinator before its metadata cache is "
                "filled. It treats unknown partitions as deleted and skips their markers. "
                "Simulated only; not confirmed on real brokers.",
     .pattern = "a coordinator skips the marker of a partition that exists"},
    {.name = "late-end-without-epochs",
     .title = "a delayed EndTxn ends the next transaction",
     .summary = "Below transaction.version 2, consecutive transactions share a producer epoch, so "
                "a delayed EndTxn request or marker ends the wrong one.",
     .ticket = "KAFKA-17754",
     .fixed_in = "4.0 with transaction.version 2",
     .pattern = "a transaction is committed or aborted without an epoch bump, although the "
                "producer did not request it",
     .settings = "transaction.version",
     .workaround = "upgrade the feature transaction.version to 2, which needs Kafka 4.0"},
    {.name = "late-batch-without-epochs",
     .title = "a failed batch joins a later transaction",
     .summary = "Below transaction.version 2, a producer keeps its epoch if a batch fails during a "
                "commit or abort. A later transaction can commit a delayed copy of that batch, "
                "and lose its own batch as a duplicate.",
     .ticket = "KIP-890",
     .fixed_in = "4.0 with transaction.version 2",
     .pattern = "a failed batch is appended during a later transaction of the same epoch, or its "
                "offset is acknowledged for another batch",
     .settings = "transaction.version",
     .workaround = "upgrade the feature transaction.version to 2, which needs Kafka 4.0"},
    {.name = "late-offsets-without-epochs",
     .title = "a delayed offset joins a later transaction",
     .summary = "Below transaction.version 2, consecutive transactions share a producer epoch, so "
                "a later one can commit the offset of a delayed TxnOffsetCommit request.",
     .ticket = "KIP-890",
     .fixed_in = "4.0 with transaction.version 2",
     .pattern = "a transaction commits an offset that an earlier one had sent with the same epoch",
     .settings = "transaction.version",
     .workaround = "upgrade the feature transaction.version to 2, which needs Kafka 4.0"},
    {.name = "sequence-reused",
     .category = CauseCategory::client_bug,
     .title = "a producer sends new records with a used sequence number",
     .summary = "The client's library reuses a sequence number for new records. The broker takes "
                "them for a retry, and acknowledges them without writing them.",
     .pattern = "a real client's batch is acknowledged with the offset of another batch that has "
                "its producer, epoch and sequence number",
     .workaround = "upgrade the client's library, or report this to its maintainers",
     .scope = CauseScope::topic},
    {.name = "coordinator-loads-what-is-committed",
     .title = "a coordinator acts on an unreplicated decision",
     .summary = "A new transaction coordinator acts on a decision that is not yet replicated, and "
                "its successor decides differently.",
     .also_breaks = broken_by_wrong_marker},
    {.name = "coordinator-awaits-its-record",
     .title = "a coordinator ignores a write that timed out",
     .summary = "The transaction coordinator treats a timed-out write as failed, although it is "
                "replicated later.",
     .breaks = "coordinator-agrees-with-log",
     .also_breaks = broken_by_wrong_marker},
    {.name = "coordinator-loads-failed-log",
     .title = "a coordinator starts without its log",
     .summary = "A coordinator whose log directory fails before it has loaded the log starts with "
                "an empty state, and treats its clients as unknown. Simulated only; not confirmed "
                "on real brokers.",
     .pattern = "a coordinator loads an empty state, because its log directory has just failed"},
    {.name = "broker-forgets-voters",
     .title = "a broker without its metadata log cannot follow the only controller",
     .summary = "With kraft.version=1, only the metadata log has the controller's address. A "
                "broker that loses this log, but not the stored ID of the leader, cannot handle "
                "the leader's response, and does not start again.",
     .pattern = "a broker restarts with an epoch and an empty metadata log, and never follows the "
                "only voter",
     .settings = "kraft.version"},
    {.name = "stale-coordinator-rejects-commit",
     .title = "a replaced coordinator rejects valid requests",
     .summary = "A transaction coordinator that has been replaced and does not know it rejects "
                "valid requests with fatal errors, even the retry of a successful commit.",
     .pattern = "a producer fails with a fatal error from a transaction coordinator that has been "
                "replaced"},
    {.name = "unclean-leader-cuts-to-stable",
     .title = "an unclean election leaves a transaction open",
     .summary =
         "An unclean election loses a transaction marker, and no coordinator writes it again.",
     .breaks = "hanging-transaction"},
    {.name = "commits-in-order",
     .title = "an old offset commit overwrites a newer one",
     .summary = "An offset commit that the consumer had given up on is applied after a later one.",
     .pattern =
         "a rerun with the fix; or, if the coordinator has changed, an older commit of a member "
         "whose position has only advanced",
     .also_breaks = broken_by_stale_offset},
    {.name = "former-member-commits",
     .title = "a former member commits an old offset",
     .summary = "A KIP-848 consumer that has left its group or was fenced commits without a member "
                "epoch, and an empty group accepts the outdated offset.",
     .pattern = "a coordinator applies a commit that has a member ID but no epoch"},
    {.name = "deposed-coordinator-is-silent",
     .title = "a replaced coordinator returns old offsets",
     .summary = "A group coordinator that has been replaced and does not know it returns outdated "
                "committed offsets.",
     .also_breaks = broken_by_stale_offset},
    {.name = "forgotten-member-owns-nothing",
     .title = "an expelled member keeps its partitions",
     .summary = "A KIP-848 group readmits an expelled classic member, which keeps partitions that "
                "others now own.",
     .breaks = "committed-offset-monotonic group-single-owner double-processing"},
    {.name = "every-member-has-a-session",
     .title = "a member never expires",
     .summary = "A member whose join or leave was not replicated in time has no session timer and "
                "stays in the group forever.",
     .breaks = "group-rebalance-ends group-owns-all"},
    {.name = "answers-before-leaving-ignored",
     .title = "a member applies an assignment from before it left",
     .summary = "A KIP-848 consumer applies a heartbeat response from before it left the group.",
     .breaks = "group-single-owner",
     .also_breaks = broken_by_stale_offset},
    {.name = "target-counts-as-owned",
     .title = "two members get the same partition",
     .summary =
         "The coordinator reassigns a partition that a KIP-848 member is still about to take.",
     .breaks = "group-single-owner",
     .also_breaks = broken_by_stale_offset},
    {.name = "static-rejoin-heeds-subscription",
     .title = "a static member's new subscription is ignored",
     .summary = "A static member that rejoins with a new subscription triggers no rebalance.",
     .breaks = "group-owns-all"},
    {.name = "downgrade-heeds-subscription",
     .title = "a downgrade ignores a new subscription",
     .summary = "A group that returns to the classic protocol ignores a changed subscription.",
     .breaks = "group-owns-all"},
    {.name = "full-group-takes-replacement",
     .title = "a full group rejects a returning static member",
     .summary = "A full group rejects a static member that replaces its own previous instance.",
     .breaks = "group-owns-all"},
    {.name = "balanced-assignment-stays",
     .title = "the assignor moves partitions needlessly",
     .breaks = "group-moves-few"},
    {.name = "fenced-member-joins-at-once",
     .title = "a fenced member cannot rejoin",
     .breaks = "group.idle.time"},
    {.name = "taken-back-at-once",
     .title = "a member waits for a partition that it has just revoked",
     .breaks = "group.idle.time"},
    {.name = "revoked-is-committed",
     .title = "a revoked partition is not auto-committed",
     .breaks = "group.records.repeated"},
    {.name = "auto-commit-retries-deleted-topic",
     .title = "the auto-commit of a deleted topic blocks a rebalance",
     .summary = "Before it rejoins, a classic consumer retries the auto-commit of a deleted topic "
                "until the rebalance times out.",
     .ticket = "KAFKA-16235",
     .pattern = "a classic consumer keeps retrying an auto-commit for a deleted topic"},
    {.name = "retried-commit-is-worked-on",
     .title = "a retried auto-commit includes unprocessed records",
     .summary = "A retried auto-commit before a rebalance includes records that the application is "
                "still processing.",
     .breaks = "lost-processing",
     .settings = "enable.auto.commit group.protocol",
     .workaround =
         "set enable.auto.commit=false and commit after processing, or use group.protocol=classic",
     .scope = CauseScope::group},
    {.name = "auto-commit-omits-current-poll",
     .title = "auto-commit includes the current poll",
     .summary = "Since 4.2, the auto-commit of a KIP-848 consumer includes the records that poll() "
                "has just returned.",
     .breaks = "lost-processing",
     .settings = "enable.auto.commit group.protocol",
     .workaround =
         "set enable.auto.commit=false and commit after processing, or use group.protocol=classic",
     .scope = CauseScope::group},
    {.name = "committed-before-fetched",
     .title = "auto-commit runs between polls",
     .breaks = "lost-processing",
     .settings = "enable.auto.commit group.protocol",
     .workaround =
         "set enable.auto.commit=false and commit after processing, or use group.protocol=classic",
     .scope = CauseScope::group},
};

std::span<CauseRow const> client_causes() { return client_cause_rows; }

}  // namespace odradek::kafka
