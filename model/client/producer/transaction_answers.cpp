// What coordinators answer a transactional producer, and what follows from it. Source:
// TransactionManager.TxnRequestHandler and those that extend it.
#include <algorithm>
#include <utility>

#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/transactions/add_offsets_to_txn.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/end_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/words/producer.h"
#include "model/client/producer/transaction_manager.h"

namespace odradek::kafka {

using namespace sim::literals;

namespace {

// The transaction before is about to end: that does not take long.
constexpr Duration add_partitions_backoff = 20_ms;

}  // namespace

TransactionManager::Changed TransactionManager::on_response(Message const& message, Out& out)
{
    Changed changed;
    if (!in_flight_)
        return changed;
    Request request = *std::exchange(in_flight_, std::nullopt);
    if (state_ == State::fatal_error)
        return changed;
    State const before = state_;
    switch (request.kind) {
    case Kind::find_coordinator:
        on_found(std::move(request), get<FindCoordinatorResponse>(message));
        break;
    case Kind::init_producer_id:
    case Kind::epoch_bump:
        changed = on_init(std::move(request), get<InitProducerIdResponse>(message));
        break;
    case Kind::add_partitions:
        on_added(std::move(request), get<AddPartitionsToTxnResponse>(message));
        break;
    case Kind::add_offsets:
        on_offsets_added(std::move(request), get<AddOffsetsToTxnResponse>(message));
        break;
    case Kind::commit_offsets:
        on_offsets_committed(std::move(request), get<TxnOffsetCommitResponse>(message));
        break;
    case Kind::end_txn:
        changed = on_end(std::move(request), get<EndTxnResponse>(message));
        break;
    }
    if (state_ != before)
        out.note(words::TransactionStateMoved{
            config_.transactional_id, to_string(before), to_string(state_),
            before == State::committing || before == State::aborting,
            has_error() ? last_error_ : Error::none});
    return changed;
}

bool TransactionManager::again(Request const& request, Error error)
{
    if (error == Error::coordinator_not_available || error == Error::not_coordinator)
        lookup(request.coordinator);
    else if (!is_retriable(error))
        return false;
    retry(request);
    return true;
}

bool TransactionManager::ended_by(Error error)
{
    bool const unmapped = error == Error::invalid_producer_id_mapping;
    if (error == Error::invalid_producer_epoch || error == Error::producer_fenced) {
        fatal(Error::producer_fenced);
    } else if (error == Error::invalid_txn_state || (unmapped && config_.unmapped_id_is_fatal)) {
        fatal(error);
    } else if (error == Error::unknown_producer_id || unmapped) {
        bump_required_ = bump_required_ || needs_bump();
        abortable(error);
    } else if (error == Error::transaction_abortable) {
        abortable(error);
    } else {
        return false;
    }
    return true;
}

void TransactionManager::on_found(Request request, FindCoordinatorResponse const& response)
{
    if (response.error == Error::none)
        coordinator_of(request.coordinator) = response.node;
    else if (is_retriable(response.error))
        retry(std::move(request));
    else if (response.error == Error::transaction_abortable)
        abortable(response.error);
    else
        fatal(response.error);
}

TransactionManager::Changed TransactionManager::on_init(Request request,
                                                        InitProducerIdResponse const& response)
{
    Changed changed;
    Error const error = response.error;
    if (error == Error::none) {
        changed.producer_id = true;
        changed.id = response.producer_id;
        changed.epoch = response.producer_epoch;
        changed.initialized = true;
        changed.ended = request.kind == Kind::epoch_bump;
        if (state_ == State::aborting) {
            // EndTxn has failed, and only its success resets the transaction. The next one
            // therefore does not add its partitions again.
            state_ = State::ready;
            last_error_ = Error::none;
            offsets_.clear();
            return changed;
        }
        bump_required_ = false;
        complete_transaction();
    } else if (again(request, error)) {
    } else if (error == Error::invalid_producer_epoch || error == Error::producer_fenced) {
        fatal(Error::producer_fenced);
    } else if (error == Error::transaction_abortable) {
        abortable(error);
    } else {
        fatal(error);
    }
    return changed;
}

void TransactionManager::on_added(Request request, AddPartitionsToTxnResponse const& response)
{
    bool failed = false;
    for (AddPartitionsToTxnResult const& result : response.results)
        for (AddedPartition const& part : result.partitions) {
            Error const error = part.error;
            if (error == Error::none)
                continue;
            request.backoff = error == Error::concurrent_transactions && partitions_.empty()
                                  ? add_partitions_backoff
                                  : config_.retry_backoff;
            if (again(request, error) || ended_by(error))
                return;
            last_error_ = error;
            failed = true;
        }
    for (TopicPartition const partition : request.partitions)
        std::erase(pending_partitions_, partition);
    if (failed)
        return abortable(last_error_);
    for (TopicPartition const partition : request.partitions) {
        auto const at = std::lower_bound(partitions_.begin(), partitions_.end(), partition);
        if (at == partitions_.end() || *at != partition)
            partitions_.insert(at, partition);
    }
    started_ = true;
}

void TransactionManager::on_offsets_added(Request request, AddOffsetsToTxnResponse const& response)
{
    Error const error = response.error;
    if (error == Error::none) {
        started_ = true;
        enqueue(Kind::commit_offsets);
    } else if (!again(request, error) && !ended_by(error)) {
        fatal(error);
    }
}

// Partition by partition; those that may be taken another time are sent again.
void TransactionManager::on_offsets_committed(Request request,
                                              TxnOffsetCommitResponse const& response)
{
    for (CommittedPartition const& one : response.partitions) {
        Error const error = one.error;
        if (error == Error::none) {
            std::erase_if(offsets_, [&](OffsetCommitPartition const& offset) {
                return offset.partition == one.partition;
            });
        } else if (error == Error::coordinator_not_available || error == Error::not_coordinator ||
                   error == Error::request_timed_out) {
            lookup(CoordinatorType::group);
        } else if (!is_retriable(error)) {
            // KIP-447: who is no member of its generation any more aborts (CommitFailedException).
            if (error == Error::fenced_instance_id || error == Error::transaction_abortable ||
                error == Error::unknown_member_id || error == Error::illegal_generation ||
                (config_.exact_offset_errors &&
                 (error == Error::stale_member_epoch || error == Error::group_id_not_found)))
                return abortable(error);
            return fatal(error == Error::invalid_producer_epoch ? Error::producer_fenced : error);
        }
    }
    if (!offsets_.empty())
        retry(std::move(request));
}

TransactionManager::Changed TransactionManager::on_end(Request request,
                                                       EndTxnResponse const& response)
{
    Changed changed;
    Error const error = response.error;
    if (error == Error::none) {
        if (bumps_epoch(request.version)) {
            changed.producer_id = true;
            changed.id = response.producer_id;
            changed.epoch = response.producer_epoch;
        }
        changed.ended = !asks_for_epoch();
        if (asks_for_epoch())
            state_ = State::initializing;
        else
            complete_transaction();
    } else if (again(request, error)) {
    } else if (error == Error::invalid_producer_id_mapping && !config_.unmapped_id_is_fatal &&
               state_ == State::aborting && asks_for_epoch()) {
        // Before KAFKA-18019, the abort waits only for the InitProducerId request that follows.
    } else if (!ended_by(error) || state_ == State::aborting) {
        fatal(last_error_ == Error::producer_fenced ? last_error_
                                                    : error);  // No other way to abort.
    }
    return changed;
}

}  // namespace odradek::kafka
