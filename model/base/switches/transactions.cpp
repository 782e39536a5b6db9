// Switches of transactions and of the idempotent producer.
#include "model/base/switches/rules/transactions.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_transaction_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::timeout_abort_bumps_epoch,
        {.name = "timeout-abort-bumps-epoch",
         .doc = "Whether the coordinator bumps the producer epoch when it aborts a transaction "
                "that has timed out.",
         .source = "KAFKA-6119",
         .read_in = "TransactionCoordinator.abortTimedOutTransactions",
         .off = "the transaction is aborted in the producer's current epoch",
         .on = "the transaction is aborted with a bumped epoch, which fences the producer",
         .judge = "txn-atomic: a paused producer resumes the aborted transaction and commits only "
                  "its second half"}));
    switches.push_back(row(
        rule::ongoing_in_same_epoch,
        {.name = "ongoing-transaction-in-same-epoch",
         .doc = "Whether a leader compares producer epochs when it matches a batch to an ongoing "
                "transaction (transaction.version 2).",
         .source = "KAFKA-18575",
         .read_in = "UnifiedLog.hasOngoingTransaction",
         .since = {4, 0},
         .off = "a batch joins any transaction that its producer has open in the partition",
         .on = "a batch with a newer epoch is appended only after the coordinator verifies it",
         .judge = "one-open-transaction, hanging-transaction: the next transaction starts before "
                  "the previous marker arrives, and that marker is then rejected"}));
    switches.push_back(row(
        rule::last_stable_offset_exclusive,
        {.name = "last-stable-offset-exclusive",
         .doc = "Whether the last stable offset is an exclusive bound for read_committed fetches.",
         .source = "Redpanda 3036",
         .read_in = "UnifiedLog.read",
         .off = "a read_committed fetch also returns the batch at the last stable offset",
         .on = "a read_committed fetch returns only records below the last stable offset",
         .judge = "precommitted-read, G1a: a consumer reads records that are later aborted"}));
    switches.push_back(row(
        rule::init_fences_by_epoch,
        {.name = "init-fences-by-epoch",
         .doc = "Whether InitProducerId bumps the producer epoch before it aborts an ongoing "
                "transaction.",
         .source = "KAFKA-5231",
         .read_in = "TransactionCoordinator.prepareInitProducerIdTransit",
         .off = "the transaction is aborted in the previous producer's epoch",
         .on = "the transaction is aborted with a bumped epoch, which fences the previous producer",
         .judge = "one-open-transaction, hanging-transaction: the replaced producer keeps writing "
                  "between the abort marker and the epoch bump"}));
    switches.push_back(
        row(rule::end_txn_idempotent,
            {.name = "end-transaction-is-idempotent",
             .doc = "Whether a retried commit succeeds if the transaction is already committed.",
             .source = "Redpanda 3501",
             .read_in = "TransactionCoordinator.endTransaction",
             .off = "the retry fails with INVALID_TXN_STATE",
             .on = "the retry succeeds",
             .judge = "G1a: consumers read records that the application believes were aborted"}));
    switches.push_back(row(
        rule::marker_epoch_strictly_newer,
        {.name = "marker-epoch-strictly-newer",
         .doc = "Whether a marker must have a higher producer epoch than the transaction that it "
                "ends (transaction.version 2).",
         .source = "KAFKA-19446",
         .read_in = "ProducerAppendInfo.checkProducerEpoch",
         .since = {4, 2},
         .off = "a marker can end a transaction with the same epoch",
         .on = "a marker can end only a transaction with a lower epoch",
         .judge = "txn-atomic, precommitted-read: a delayed marker ends the next transaction in "
                  "one partition"}));
    switches.push_back(row(
        rule::marker_retry_idempotent,
        {.name = "marker-retry-idempotent",
         .doc =
             "Whether a retried transaction marker succeeds if the original was already written.",
         .source = "KAFKA-19999",
         .read_in = "ProducerAppendInfo.checkProducerEpoch",
         .since = {4, 2},
         .off = "the retry fails with INVALID_PRODUCER_EPOCH",
         .on = "the retry succeeds",
         .judge = "hanging-transaction: after a lost WriteTxnMarkers response, the coordinator "
                  "stops retrying and the transaction never completes"}));
    switches.push_back(
        row(rule::aborted_list_in_delayed_fetch,
            {.name = "aborted-list-in-delayed-fetch",
             .doc = "Whether the response to a delayed fetch lists aborted transactions.",
             .source = "KAFKA-5376",
             .read_in = "DelayedFetch.onComplete",
             .off = "the response to a delayed fetch omits the aborted transactions",
             .on = "every fetch response lists the aborted transactions",
             .judge = "G1a: a read_committed consumer returns aborted records"}));
    switches.push_back(
        row(rule::expired_batch_aborts,
            {.name = "expired-batch-aborts-transaction",
             .doc = "Whether a transaction fails when one of its batches expires in the producer.",
             .source = "KAFKA-5385",
             .read_in = "TransactionManager.maybeTransitionToErrorState",
             .off = "the transaction commits without the expired records",
             .on = "the transaction must be aborted",
             .judge = "txn-atomic: a commit succeeds although a send failed"}));
    switches.push_back(row(
        rule::five_batches_remembered,
        {.name = "five-batches-remembered",
         .doc = "How many recent batches per producer a partition tracks for deduplication.",
         .source = "KAFKA-5494",
         .read_in = "ProducerStateEntry.addBatchMetadata",
         .off = "the partition tracks only the last batch",
         .on = "the partition tracks the last five batches, the maximum that can be in flight",
         .judge = "duplicate: records are written twice when the responses to several batches are "
                  "lost"}));
    switches.push_back(
        row(rule::duplicate_is_success,
            {.name = "duplicate-is-success",
             .doc = "How a leader responds to a retried batch that is already in the log.",
             .source = "Redpanda 3039",
             .read_in = "UnifiedLog.analyzeAndValidateProducerState",
             .off = "the leader returns OUT_OF_ORDER_SEQUENCE_NUMBER",
             .on = "the leader returns success with the offset of the original batch",
             .judge = "duplicate: the producer resends the batch with a new epoch"}));
    switches.push_back(row(
        rule::failed_fence_keeps_epoch,
        {.name = "failed-fence-keeps-epoch",
         .doc = "Whether the coordinator bumps the producer epoch again when it retries an abort "
                "that it failed to write.",
         .source = "KAFKA-9666",
         .read_in = "TransactionMetadata.prepareFenceProducerEpoch",
         .off = "every attempt bumps the epoch, until the epochs are exhausted",
         .on = "the retry reuses the bumped epoch",
         .judge = "epochs-not-wasted: failed attempts exhaust the producer's epochs"}));
    switches.push_back(row(
        rule::marker_time_counts,
        {.name = "marker-time-counts",
         .doc = "Whether a transaction marker refreshes the timestamp that is used to expire "
                "producer state.",
         .source = "KAFKA-9144",
         .read_in = "ProducerAppendInfo.appendEndTxnMarker",
         .off = "only data batches refresh the timestamp",
         .on = "both data batches and markers refresh the timestamp",
         .judge = "coordinator-epoch-regress: the leader accepts a delayed marker from a deposed "
                  "coordinator"}));
    switches.push_back(
        row(rule::marker_coordinator_epoch_checked,
            {.name = "marker-coordinator-epoch",
             .doc = "Whether a leader accepts a transaction marker from a deposed coordinator.",
             .source = "KIP-98",
             .read_in = "ProducerAppendInfo.checkCoordinatorEpoch",
             .off = "the leader appends the marker",
             .on = "the leader rejects the marker with TRANSACTION_COORDINATOR_FENCED",
             .judge = "coordinator-epoch-regress"}));
    switches.push_back(row(
        rule::marker_clears_sequences,
        {.name = "marker-clears-sequences",
         .doc = "Whether a partition clears a producer's cached sequence numbers when the producer "
                "epoch changes.",
         .source = "Redpanda 5026",
         .read_in = "ProducerStateEntry.maybeUpdateProducerEpoch",
         .off = "batches of the next transaction are mistaken for duplicates of the previous "
                "transaction's batches",
         .on = "sequence numbers restart in each epoch",
         .judge = "unseen, lost-write: records are acknowledged but never appended"}));
    switches.push_back(row(
        rule::verification_guard_unique,
        {.name = "verification-guard-unique",
         .doc = "Whether a verification is valid only for the transaction that requested it.",
         .source = "KIP-890",
         .read_in = "UnifiedLog.batchMissingRequiredVerification",
         .off = "any earlier verification allows the producer to append",
         .on = "a marker invalidates earlier verifications",
         .judge = "hanging-transaction: a delayed verification response opens a transaction that "
                  "no coordinator will end"}));
    switches.push_back(row(
        rule::bump_only_when_next,
        {.name = "bump-only-when-next",
         .doc = "Which OUT_OF_ORDER_SEQUENCE_NUMBER errors make a producer bump its epoch.",
         .source = "librdkafka 4953",
         .read_in = "TransactionManager.canRetry",
         .off = "the producer bumps its epoch for any rejected batch",
         .on = "the producer bumps its epoch only if the rejected batch was next in sequence, and "
               "retries other batches in order",
         .judge = "duplicate: batches whose responses were lost are resent with a new epoch"}));
    switches.push_back(row(
        rule::transition_ignores_clock,
        {.name = "transition-ignores-clock",
         .doc = "Whether a transaction state change is rejected if its timestamp is earlier than "
                "the previous state's.",
         .source = "KAFKA-8803",
         .read_in = "TransactionMetadata.completeTransitionTo",
         .off = "if the clock moves backward, the state change stays pending forever",
         .on = "state changes apply in log order, regardless of their timestamps",
         .judge = "no-hanging-transactions is not reached: the transaction never completes, and "
                  "the producer retries forever"}));
    switches.push_back(
        row(rule::epoch_before_verification,
            {.name = "epoch-before-verification",
             .doc = "Whether a leader checks a batch's producer epoch before it checks that the "
                    "transaction was verified.",
             .source = "KAFKA-19690",
             .read_in = "UnifiedLog.analyzeAndValidateProducerState",
             .since = {4, 1},
             .off = "a batch with a stale epoch is rejected with INVALID_TXN_STATE",
             .on = "a batch with a stale epoch is rejected with INVALID_PRODUCER_EPOCH",
             .judge = "fenced-is-told: a fenced producer receives an error that indicates an "
                      "application bug"}));
    switches.push_back(row(
        rule::failed_batch_bumps_epoch,
        {.name = "failed-batch-bumps-epoch",
         .doc = "Whether a producer bumps its epoch after a transaction with a failed batch that "
                "may still be in flight (before transaction.version 2).",
         .source = "KAFKA-14053",
         .read_in = "TransactionManager.maybeTransitionToErrorState",
         .off = "the next transaction uses the same epoch",
         .on = "the next transaction uses a new epoch, so the delayed batch is rejected",
         .judge = "G1a: the delayed batch is committed as part of the next transaction"}));
    switches.push_back(
        row(rule::unmapped_id_is_fatal,
            {.name = "unmapped-id-is-fatal",
             .doc = "How a producer handles INVALID_PRODUCER_ID_MAPPING.",
             .source = "KAFKA-18019",
             .read_in = "AddPartitionsToTxnHandler.handleResponse",
             .since = {4, 0},
             .off = "the producer aborts the transaction, requests a new epoch and continues",
             .on = "the error is fatal, as if the producer were fenced",
             .judge = "none: a replaced producer is fenced when it requests a new epoch"}));
    switches.push_back(row(
        rule::pending_before_producer_id,
        {.name = "pending-before-producer-id",
         .doc = "Whether the coordinator checks for a completing transaction before it validates "
                "the producer id.",
         .source = "KAFKA-18660",
         .read_in = "TransactionCoordinator.endTransaction",
         .since = {4, 0},
         .off = "after a producer exhausts its epochs, its new producer id is rejected while its "
                "last transaction is completing",
         .on = "the producer receives a retriable error until the transaction completes",
         .judge = "fenced-is-told: a producer fails with a fatal error although no other producer "
                  "replaced it"}));
    switches.push_back(row(
        rule::fence_takes_one_epoch,
        {.name = "fence-takes-one-epoch",
         .doc = "How many times the coordinator bumps the epoch to abort an abandoned transaction "
                "(transaction.version 2).",
         .source = "KAFKA-19367",
         .read_in = "TransactionCoordinator.endTransaction",
         .off = "the coordinator bumps the epoch twice: once to fence the producer and once to end "
                "the transaction",
         .on = "the coordinator bumps the epoch once",
         .judge = "epochs-not-wasted"}));
    switches.push_back(row(
        rule::fence_takes_new_id,
        {.name = "fence-takes-new-id",
         .doc = "Whether a producer that is fenced in its last available epoch gets a new producer "
                "id (transaction.version 2).",
         .source = "KAFKA-20090",
         .read_in = "TransactionCoordinator.endTransaction",
         .since = {4, 3},
         .off = "the producer can start a transaction with no epoch left to end it; every attempt "
                "to end it fails, and the coordinator stops aborting other transactions too",
         .on = "the producer gets a new producer id, as when a transaction ends normally",
         .judge = "no-hanging-transactions is not reached: the transaction stays open forever"}));
    switches.push_back(row(
        rule::few_epochs,
        {.name = "few-epochs",
         .doc = "The number of epochs per producer id. This is a testing aid that lets a short run "
                "reach epoch exhaustion.",
         .source = "simulator only",
         .read_in = "TransactionMetadata.isProducerEpochExhausted",
         .since = no_release,
         .off = "a producer id has 32767 epochs",
         .on = "a producer id has 10 epochs",
         .judge = "none: neither behavior is a bug"}));
    switches.push_back(row(
        rule::completion_written_once,
        {.name = "completion-written-once",
         .doc = "How the coordinator handles concurrent responses for the last two markers of a "
                "transaction.",
         .source = "KAFKA-10080",
         .read_in = "TransactionMarkerChannelManager.maybeWriteTxnCompletion",
         .off = "both threads write a completion record, the second after the next transaction has "
                "started",
         .on = "only one thread writes the completion record",
         .judge = "coordinator-agrees-with-log, txn-atomic, hanging-transaction: the next "
                  "coordinator treats the open transaction as complete"}));
    switches.push_back(row(
        rule::partitions_written_first,
        {.name = "partitions-written-first",
         .doc = "When the coordinator acknowledges AddPartitionsToTxn.",
         .source = "Redpanda 6018",
         .read_in = "TransactionCoordinator.handleAddPartitionsToTransaction",
         .off = "the coordinator responds immediately, and persists the partitions only with the "
                "next state change",
         .on = "the coordinator responds after the partitions are written to the transaction log",
         .judge = "hanging-transaction, txn-atomic: the next coordinator does not know the "
                  "partitions and never writes markers to them"}));
    switches.push_back(row(
        rule::high_watermark_read_once,
        {.name = "high-watermark-read-once",
         .doc = "Which records a read_committed fetch returns if the high watermark advances "
                "during the fetch.",
         .source = "KAFKA-9807",
         .read_in = "UnifiedLog.fetchLastStableOffsetMetadata",
         .off = "the fetch returns all records below the new high watermark if no transaction was "
                "open below the old one",
         .on = "the fetch returns only records below the last stable offset",
         .judge = "precommitted-read, G1a"}));
    switches.push_back(row(
        rule::first_sequence_in_transaction,
        {.name = "first-sequence-in-transaction",
         .doc = "The first sequence number that a leader accepts from a transactional producer for "
                "which it has no state (transaction.version 2).",
         .source = "KAFKA-18202",
         .read_in = "ProducerAppendInfo.checkSequence",
         .since = {4, 1},
         .off = "the leader accepts any sequence number",
         .on = "the leader accepts only sequence number 0, because each transaction starts a new "
               "epoch",
         .judge = "nonmonotonic-send: a batch is appended before an earlier batch that was lost in "
                  "transit"}));
    switches.push_back(row(
        rule::appended_is_not_refused,
        {.name = "appended-is-not-refused",
         .doc = "The error for a batch that was appended but not replicated before the request "
                "timed out.",
         .source = "KAFKA-14034",
         .read_in = "DelayedProduce.tryComplete",
         .off = "the leader returns UNKNOWN_SERVER_ERROR, which the producer treats as a definite "
                "failure",
         .on = "the leader returns REQUEST_TIMED_OUT",
         .judge = "duplicate: the producer renumbers and resends the following batches"}));
    switches.push_back(row(
        rule::split_again_in_halves,
        {.name = "split-again-in-halves",
         .doc = "How a producer handles a batch that is still too large for the topic after being "
                "split to batch.size.",
         .source = "KAFKA-8350",
         .read_in = "RecordAccumulator.splitAndReenqueue",
         .since = {4, 2},
         .off = "the producer keeps splitting to batch.size, with no effect, until "
                "delivery.timeout.ms expires",
         .on = "the producer halves the batch until the parts fit",
         .judge = "produce.ack.latency: if max.message.bytes is smaller than batch.size, no full "
                  "batch is ever accepted"}));
    switches.push_back(row(
        rule::partitioner_asked_once,
        {.name = "partitioner-asked-once",
         .doc = "How many times the producer calls the partitioner for a record that starts a new "
                "batch.",
         .source = "KAFKA-9965",
         .read_in = "KafkaProducer.doSend",
         .since = {4, 0},
         .off = "the partitioner is called twice, so a round-robin partitioner skips partitions",
         .on = "the partitioner is called once",
         .judge = "partition.log-end: half of a topic's partitions receive no records"}));
}

}  // namespace odradek::kafka
