#include "model/kafka/replica/transaction_verification.h"

#include <algorithm>

#include "model/base/switches/rules/changes.h"
#include "model/base/words/leader.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

namespace {

// Maps a verification error to a Produce error. Transient errors become one that every client
// retries. CONCURRENT_TRANSACTIONS is kept only for a producer that understands it.
Error produce_error_for(Error error, bool knows_concurrent_transactions)
{
    switch (error) {
    case Error::concurrent_transactions:
        return knows_concurrent_transactions ? error : Error::not_enough_replicas;
    case Error::network_exception:
    case Error::coordinator_load_in_progress:
    case Error::coordinator_not_available:
    case Error::not_coordinator:
        return Error::not_enough_replicas;
    case Error::producer_fenced:
        return Error::invalid_producer_epoch;
    default:
        return error;
    }
}

}  // namespace

void TransactionVerification::verify(ReplicaContext const& at, PartitionTable& partitions,
                                     AddPartitionsToTxnTransaction const& transaction,
                                     AppendTicket ticket)
{
    auto* batch = new RecordBatch;
    batch->producer_id = transaction.producer_id;
    batch->producer_epoch = transaction.producer_epoch;
    batch->transactional = true;
    ProduceRequest produce;
    produce.transactional_id.value = transaction.transactional_id;
    produce.adds_partitions.value = !transaction.verify_only;
    for (TopicPartition const partition : transaction.partitions)
        produce.partitions.push_back({partition, BatchRef(batch)});
    std::vector<Error> errors;
    if (!begin(at, partitions, {}, produce, errors, ticket))
        results_.push_back({ticket, errors.empty() ? Error::none : errors.front(), no_guard});
}

// If the leader adds partitions itself (transaction.version 2), it always calls the coordinator.
bool TransactionVerification::begin(ReplicaContext const& at, PartitionTable& partitions,
                                    RequestId request, ProduceRequest const& message,
                                    std::vector<Error>& errors, std::optional<AppendTicket> ticket)
{
    if (!at.config.transaction_verification_enable && !message.adds_partitions.value)
        return false;
    WaitingProduce waiting;
    waiting.message = message;
    if (!open(at, partitions, waiting)) {
        errors = std::move(waiting.errors);
        return false;
    }
    waiting.number = ++last_number_;
    waiting.request = request;
    waiting.asker = ticket;
    waiting.begun = at.env.now;
    request_verification(waiting);
    at.out.note(words::AsksCoordinator{.transactional_id = message.transactional_id.value,
                                       .adds_partitions = message.adds_partitions.value});
    waiting_.push_back(std::move(waiting));
    return true;
}

bool TransactionVerification::open(ReplicaContext const& at, PartitionTable& partitions,
                                   WaitingProduce& waiting)
{
    ProduceRequest const& message = waiting.message;
    waiting.guards.assign(message.partitions.size(), no_guard);
    waiting.errors.assign(message.partitions.size(), Error::none);
    bool any = false;
    for (std::size_t i = 0; i < message.partitions.size(); ++i) {
        Partition* const partition = partitions.find(message.partitions[i].partition);
        if (partition == nullptr)
            continue;
        Partition::Verifying const opened = partition->begin_verification(
            at, *message.partitions[i].batch, message.adds_partitions.value);
        waiting.guards[i] = opened.guard;
        waiting.errors[i] = opened.error;
        any = any || opened.guard != no_guard;
    }
    return any;
}

void TransactionVerification::request_verification(WaitingProduce const& waiting)
{
    VerificationWish& request = requests_.emplace_back();
    request.number = waiting.number;
    request.asked.transactional_id = waiting.message.transactional_id.value;
    request.asked.verify_only = !waiting.message.adds_partitions.value;
    for (std::size_t i = 0; i < waiting.guards.size(); ++i) {
        if (waiting.guards[i] == no_guard)
            continue;
        ProducePartition const& part = waiting.message.partitions[i];
        request.asked.producer_id = part.batch->producer_id;
        request.asked.producer_epoch = part.batch->producer_epoch;
        request.asked.partitions.push_back(part.partition);
    }
}

std::optional<WaitingProduce>
TransactionVerification::on_verified(ReplicaContext const& at, std::uint64_t number,
                                     std::vector<AddedPartition> const& results)
{
    auto const found =
        std::find_if(waiting_.begin(), waiting_.end(),
                     [number](WaitingProduce const& known) { return known.number == number; });
    if (found == waiting_.end())
        return std::nullopt;
    WaitingProduce& waiting = *found;
    if (waiting.asker) {
        results_.push_back({*waiting.asker,
                            results.empty() ? waiting.errors.front() : results.front().error,
                            waiting.guards.front()});
        waiting_.erase(found);
        return std::nullopt;
    }
    bool const adds = waiting.message.adds_partitions.value;
    bool ending = false;
    for (AddedPartition const& result : results) {
        ending = ending || result.error == Error::concurrent_transactions;
        if (result.error != Error::none)
            waiting.coordinator_error = result.error;
        for (std::size_t i = 0; i < waiting.errors.size(); ++i)
            if (waiting.message.partitions[i].partition == result.partition)
                waiting.errors[i] = produce_error_for(
                    result.error, adds && at.switches[rule::concurrent_transactions_told]);
    }
    // The previous transaction is still ending: retry here instead of in the producer (KIP-890).
    if (ending && adds && at.env.now - waiting.begun < at.config.add_partitions_retry_backoff_max) {
        waiting.again_at = at.env.now + at.config.add_partitions_retry_backoff;
        arm(at);
        return std::nullopt;
    }
    WaitingProduce done = std::move(waiting);
    waiting_.erase(found);
    return done;
}

void TransactionVerification::arm(ReplicaContext const& at) const
{
    Instant next = Instant::never();
    for (WaitingProduce const& waiting : waiting_)
        next = std::min(next, waiting.again_at);
    if (next != Instant::never())
        at.out.arm(timer(TimerKind::add_partitions_retry), std::max(next - at.env.now, Duration{}));
}

void TransactionVerification::ask_again(ReplicaContext const& at, PartitionTable& partitions)
{
    for (WaitingProduce& waiting : waiting_)
        if (waiting.again_at <= at.env.now) {
            waiting.again_at = Instant::never();
            // The previous transaction's marker has cleared the guards, so get new ones.
            open(at, partitions, waiting);
            request_verification(waiting);
        }
    arm(at);
}

}  // namespace odradek::kafka
