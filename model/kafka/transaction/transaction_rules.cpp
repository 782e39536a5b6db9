#include "model/kafka/transaction/transaction_rules.h"

#include <algorithm>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"

namespace odradek::kafka {

// Pending transitions are ignored, because the leader's verification guard is the final check.
Error verify(TransactionMetadata const& transaction, AddPartitionsToTxnTransaction const& asked,
             AddPartitionsToTxnResult& result)
{
    if (transaction.is.producer_id != asked.producer_id)
        return Error::invalid_producer_id_mapping;
    if (transaction.is.producer_epoch != asked.producer_epoch)
        return Error::producer_fenced;
    if (transaction.is.state == TransactionState::prepare_commit ||
        transaction.is.state == TransactionState::prepare_abort)
        return Error::concurrent_transactions;
    for (TopicPartition const partition : asked.partitions)
        result.partitions.push_back(
            {partition, transaction.has(partition) ? Error::none : Error::transaction_abortable});
    return Error::none;
}

std::optional<Error> refuse_add(ProtocolSwitches const& switches,
                                TransactionMetadata const& transaction, ProducerId id,
                                std::int16_t epoch, std::vector<TopicPartition> const& partitions)
{
    TransactionSnapshot const& is = transaction.is;
    bool const ending = transaction.pending || is.state == TransactionState::prepare_commit ||
                        is.state == TransactionState::prepare_abort;
    // KAFKA-18660: on epoch overflow, a producer learns its next ID before the coordinator has
    // stored it.
    if (ending && switches.pending_before_producer_id)
        return Error::concurrent_transactions;
    if (ending && (is.producer_id != id || is.producer_epoch != epoch))
        record_hit("pending-before-producer-id",
                   {.transactional_id = transaction.transactional_id});
    if (is.producer_id != id)
        return Error::invalid_producer_id_mapping;
    if (is.producer_epoch != epoch)
        return Error::producer_fenced;
    if (ending)
        return Error::concurrent_transactions;
    bool const all = std::all_of(partitions.begin(), partitions.end(),
                                 [&](TopicPartition part) { return transaction.has(part); });
    if (is.state == TransactionState::ongoing && all)
        return Error::none;
    return std::nullopt;
}

std::pair<Error, bool> judge_end(ProtocolSwitches const& switches,
                                 TransactionMetadata const& transaction, TransactionEnd const& end)
{
    using S = TransactionState;
    TransactionSnapshot const& is = transaction.is;
    bool const tv2 = bumps_epoch(end.client) && !end.fencing;
    // With TV2, the epoch before the stored one identifies a retry of the last EndTxn.
    bool const overflow = tv2 && is.previous_producer_id == end.producer_id &&
                          end.producer_epoch == last_epoch(switches.few_epochs) - 1 &&
                          is.producer_epoch == 0;
    bool const bumped = tv2 && is.producer_epoch == end.producer_epoch + 1;
    bool const retry = overflow || bumped;
    // KAFKA-18660, as in refuse_add().
    if (tv2 && transaction.pending &&
        fixed_or_hit(switches.pending_before_producer_id, "pending-before-producer-id",
                     {.transactional_id = transaction.transactional_id}))
        return {Error::concurrent_transactions, false};
    if (is.producer_id != end.producer_id && !overflow)
        return {Error::invalid_producer_id_mapping, false};
    bool valid = is.producer_epoch == end.producer_epoch;
    if (tv2 && (is.state == S::prepare_commit || is.state == S::prepare_abort))
        valid = bumped;
    else if (tv2 && (is.state == S::complete_commit || is.state == S::complete_abort))
        valid = valid || retry;
    if (!valid)
        return {Error::producer_fenced, false};
    if (transaction.pending)
        return {Error::concurrent_transactions, false};
    // The requested result conflicts with the transaction's state.
    auto const contradiction = [&]() -> std::pair<Error, bool> {
        return {Error::invalid_txn_state, false};
    };
    switch (is.state) {
    case S::ongoing:
        return {Error::none, true};
    case S::complete_commit:
        if (tv2 && !retry)
            return end.commit ? contradiction() : std::pair{Error::none, true};
        if (!end.commit)
            return contradiction();
        return {switches.end_txn_idempotent ? Error::none : Error::invalid_txn_state, false};
    case S::complete_abort:
        if (tv2 && !retry)
            return end.commit ? contradiction() : std::pair{Error::none, true};
        // KAFKA-20785: the coordinator has aborted the transaction in the meantime.
        if (end.commit)
            return tv2 && fixed_or_hit(proposed_fix(switches.late_commit_fenced),
                                       "late-commit-is-fenced",
                                       {.transactional_id = transaction.transactional_id})
                       ? std::pair{Error::producer_fenced, false}
                       : contradiction();
        return {Error::none, false};
    case S::prepare_commit:
        return end.commit ? std::pair{Error::concurrent_transactions, false} : contradiction();
    case S::prepare_abort:
        return end.commit ? contradiction() : std::pair{Error::concurrent_transactions, false};
    case S::empty:
        return tv2 && !end.commit ? std::pair{Error::none, true} : contradiction();
    default:
        return contradiction();
    }
}

}  // namespace odradek::kafka
