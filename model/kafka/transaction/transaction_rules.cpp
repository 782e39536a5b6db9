#include "model/kafka/transaction/transaction_rules.h"

#include <algorithm>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/transactions.h"

namespace odradek::kafka {

// Pending transitions are ignored, because the leader's verification guard is the final check.
Error verify(TransactionMetadata const& transaction, AddPartitionsToTxnTransaction const& requested,
             AddPartitionsToTxnResult& result)
{
    if (transaction.is.producer_id != requested.producer_id)
        return Error::invalid_producer_id_mapping;
    if (transaction.is.producer_epoch != requested.producer_epoch)
        return Error::producer_fenced;
    if (transaction.is.state == TransactionState::prepare_commit ||
        transaction.is.state == TransactionState::prepare_abort)
        return Error::concurrent_transactions;
    for (TopicPartition const partition : requested.partitions)
        result.partitions.push_back(
            {partition, transaction.has(partition) ? Error::none : Error::transaction_abortable});
    return Error::none;
}

std::optional<Error> refuse_add(ProtocolSwitches const& switches,
                                TransactionMetadata const& transaction, ProducerId id,
                                std::int16_t epoch, std::vector<TopicPartition> const& partitions)
{
    TransactionSnapshot const& current = transaction.is;
    bool const ending = transaction.pending || current.state == TransactionState::prepare_commit ||
                        current.state == TransactionState::prepare_abort;
    // KAFKA-18660: on epoch overflow, a producer learns its next ID before the coordinator has
    // stored it.
    if (ending && switches[rule::pending_before_producer_id])
        return Error::concurrent_transactions;
    if (ending && (current.producer_id != id || current.producer_epoch != epoch))
        record_hit("pending-before-producer-id",
                   {.transactional_id = transaction.transactional_id});
    if (current.producer_id != id)
        return Error::invalid_producer_id_mapping;
    if (current.producer_epoch != epoch)
        return Error::producer_fenced;
    if (ending)
        return Error::concurrent_transactions;
    bool const all = std::all_of(partitions.begin(), partitions.end(),
                                 [&](TopicPartition part) { return transaction.has(part); });
    if (current.state == TransactionState::ongoing && all)
        return Error::none;
    return std::nullopt;
}

std::pair<Error, bool> judge_end(ProtocolSwitches const& switches,
                                 TransactionMetadata const& transaction, TransactionEnd const& end)
{
    using TxnState = TransactionState;
    TransactionSnapshot const& current = transaction.is;
    bool const tv2 = bumps_epoch(end.client) && !end.fencing;
    // With TV2, the epoch before the stored one identifies a retry of the last EndTxn.
    bool const overflow = tv2 && current.previous_producer_id == end.producer_id &&
                          end.producer_epoch == last_epoch(switches[rule::few_epochs]) - 1 &&
                          current.producer_epoch == 0;
    bool const bumped = tv2 && current.producer_epoch == end.producer_epoch + 1;
    bool const retry = overflow || bumped;
    // KAFKA-18660, as in refuse_add().
    if (tv2 && transaction.pending &&
        fixed_or_hit(switches[rule::pending_before_producer_id], "pending-before-producer-id",
                     {.transactional_id = transaction.transactional_id}))
        return {Error::concurrent_transactions, false};
    if (current.producer_id != end.producer_id && !overflow)
        return {Error::invalid_producer_id_mapping, false};
    bool valid = current.producer_epoch == end.producer_epoch;
    if (tv2 &&
        (current.state == TxnState::prepare_commit || current.state == TxnState::prepare_abort))
        valid = bumped;
    else if (tv2 && (current.state == TxnState::complete_commit ||
                     current.state == TxnState::complete_abort))
        valid = valid || retry;
    if (!valid)
        return {Error::producer_fenced, false};
    if (transaction.pending)
        return {Error::concurrent_transactions, false};
    // The requested result conflicts with the transaction's state.
    auto const contradiction = [&]() -> std::pair<Error, bool> {
        return {Error::invalid_txn_state, false};
    };
    switch (current.state) {
    case TxnState::ongoing:
        return {Error::none, true};
    case TxnState::complete_commit:
        if (tv2 && !retry)
            return end.commit ? contradiction() : std::pair{Error::none, true};
        if (!end.commit)
            return contradiction();
        return {switches[rule::end_txn_idempotent] ? Error::none : Error::invalid_txn_state, false};
    case TxnState::complete_abort:
        if (tv2 && !retry)
            return end.commit ? contradiction() : std::pair{Error::none, true};
        // KAFKA-20785: the coordinator has aborted the transaction in the meantime.
        if (end.commit)
            return tv2 && fixed_or_hit(proposed_fix(switches[rule::late_commit_fenced]),
                                       "late-commit-is-fenced",
                                       {.transactional_id = transaction.transactional_id})
                       ? std::pair{Error::producer_fenced, false}
                       : contradiction();
        return {Error::none, false};
    case TxnState::prepare_commit:
        return end.commit ? std::pair{Error::concurrent_transactions, false} : contradiction();
    case TxnState::prepare_abort:
        return end.commit ? contradiction() : std::pair{Error::concurrent_transactions, false};
    case TxnState::empty:
        return tv2 && !end.commit ? std::pair{Error::none, true} : contradiction();
    default:
        return contradiction();
    }
}

}  // namespace odradek::kafka
