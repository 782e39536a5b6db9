// What clients and brokers ask of a transaction coordinator. Source: TransactionCoordinator
// (handleInitProducerId, handleAddPartitionsToTransaction, handleVerifyPartitionsInTransaction,
// endTransaction).
#include <algorithm>

#include "model/base/messages/any.h"
#include "model/base/observations/transactions.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/rules/transactions.h"
#include "model/base/words/transaction.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/kafka/transaction/transaction_coordinator.h"

namespace odradek::kafka {

namespace {

// KafkaApis: none is added when one is not known.
bool all_known(MetadataImage const& image, std::vector<AddedPartition>& partitions)
{
    auto const is_known = [&image](AddedPartition const& one) {
        return image.partition(one.partition) != nullptr;
    };
    if (std::all_of(partitions.begin(), partitions.end(), is_known))
        return true;
    for (AddedPartition& one : partitions)
        one.error =
            is_known(one) ? Error::operation_not_attempted : Error::unknown_topic_or_partition;
    return false;
}

}  // namespace

void TransactionCoordinator::on_request(CoordinatorContext const& at, RequestId request,
                                        Message const& message)
{
    struct Answers {
        TransactionCoordinator& transactions;
        CoordinatorContext const& at;
        RequestId request;

        void operator()(AddPartitionsToTxnRequest const& asked) const
        {
            transactions.on_add_partitions(at, request, asked);
        }
        void operator()(AddOffsetsToTxnRequest const& asked) const
        {
            transactions.on_add_offsets(at, request, asked);
        }
        void operator()(EndTxnRequest const& asked) const
        {
            transactions.on_end_txn(at, request, asked);
        }
    };
    TransactionRequests::answer(message, Answers{*this, at, request});
}

// -- InitProducerId -----------------------------------------------------------------------------
void TransactionCoordinator::on_init_producer_id(CoordinatorContext const& at, RequestId request,
                                                 TransactionalInit const& message)
{
    auto const refuse = [&](Error error) {
        at.out.note(words::ProducerIdRefused{message.transactional_id, error});
        at.out.reply(request, InitProducerIdResponse{error, no_producer, -1});
    };
    if (message.transaction_timeout > at.config.transaction_max_timeout ||
        message.transaction_timeout <= Duration{})
        return refuse(Error::invalid_transaction_timeout);
    Found found = find_transaction(at, message.transactional_id);
    if (found.error != Error::none)
        return refuse(found.error);
    if (found.transaction == nullptr) {
        auto const id = at.broker.next_producer_id();
        if (!id)
            return refuse(Error::coordinator_load_in_progress);
        TransactionMetadata& made = found.entry->shard.transactions[message.transactional_id];
        made.transactional_id = message.transactional_id;
        made.is.producer_id = *id;
        made.is.timeout = message.transaction_timeout;
        made.is.last_update = at.env.wall;
        found.transaction = &made;
    }
    TransactionMetadata& transaction = *found.transaction;
    if (transaction.pending)
        return refuse(Error::concurrent_transactions);
    std::optional<ProducerIdAndEpoch> expected;
    if (message.producer_id != no_producer)
        expected = ProducerIdAndEpoch{message.producer_id, message.producer_epoch};
    // Fenced, unless it is new, has the id, or asks again for what came after the id's last epoch.
    bool const valid = !expected || transaction.is.producer_epoch == -1 ||
                       expected->id == transaction.is.producer_id ||
                       (expected->id == transaction.is.previous_producer_id &&
                        is_epoch_exhausted(expected->epoch, at.switches[rule::few_epochs]));
    if (!valid)
        return refuse(Error::producer_fenced);
    switch (transaction.is.state) {
    case TransactionState::prepare_commit:
    case TransactionState::prepare_abort:
        return refuse(Error::concurrent_transactions);
    case TransactionState::ongoing:
        at.out.note(words::TransactionAborted{.transactional_id = message.transactional_id,
                                              .producer = transaction.is.producer_id,
                                              .epoch = transaction.is.producer_epoch});
        return fence(at, *found.entry, transaction, at.switches[rule::init_fences_by_epoch],
                     request);
    default:
        break;
    }
    std::optional<TransactionSnapshot> next;
    if (is_epoch_exhausted(transaction.is.producer_epoch, at.switches[rule::few_epochs]) &&
        (!expected || expected->epoch == transaction.is.producer_epoch)) {
        auto const id = at.broker.next_producer_id();
        if (!id)
            return refuse(Error::coordinator_load_in_progress);
        next = transaction.prepare_rotation(*id, message.transaction_timeout, expected.has_value(),
                                            at.env.wall);
    } else {
        next =
            transaction.prepare_increment_epoch(message.transaction_timeout, expected, at.env.wall);
    }
    if (!next)
        return refuse(Error::producer_fenced);
    append(at, *found.entry, transaction, *std::move(next), InitReply{request});
}

// The coordinator itself aborts it: whoever has the producer's epoch is fenced with the next one.
// With tv2 an end takes it anyway; before, it is taken at once and stays so when the abort is not
// written.
void TransactionCoordinator::fence(CoordinatorContext const& at, Entry& entry,
                                   TransactionMetadata& transaction, bool bump,
                                   std::optional<RequestId> init)
{
    bool const end_bumps = bumps_epoch(version_in(at.image));
    bool const take = bump && (!end_bumps || !at.switches[rule::fence_takes_one_epoch]);
    if (take) {
        transaction.is.producer_epoch = transaction.fencing_epoch();
        transaction.is.last_producer_epoch = -1;
    }
    if (bump)
        tell_state(at, entry, transaction, TransactionState::prepare_epoch_fence, transaction.is);
    TransactionEnd const end{.producer_id = transaction.is.producer_id,
                             .producer_epoch = transaction.is.producer_epoch,
                             .commit = false,
                             .client = version_in(at.image),
                             .fencing = true,
                             .takes_epoch = bump && end_bumps};
    end_transaction(at, entry, transaction, end, EndReply{std::nullopt, init, take && !end_bumps});
}

// A coordinator cannot know that it has been replaced.
static void record_rejection(std::string const& id, Epoch coordinator_epoch, Error error)
{
    record_hit("stale-coordinator-rejects-commit", {.transactional_id = id,
                                                    .is_provisional = true,
                                                    .epoch = coordinator_epoch,
                                                    .error = error});
}

// -- AddPartitionsToTxn -------------------------------------------------------------------------
void TransactionCoordinator::on_add_partitions(CoordinatorContext const& at, RequestId request,
                                               AddPartitionsToTxnRequest const& message)
{
    AddReply part = calls_.begin(request, message);
    for (AddPartitionsToTxnTransaction const& asked : message.transactions) {
        add_partitions(at, asked, part);
        ++part.index;
    }
    calls_.end(part.call, at.out);
}

void TransactionCoordinator::add_partitions(CoordinatorContext const& at,
                                            AddPartitionsToTxnTransaction const& asked,
                                            AddReply reply)
{
    auto const answer = [&](Error error) { calls_.finish(reply, error, at.out); };
    Found const found = find_transaction(at, asked.transactional_id);
    if (found.error != Error::none || found.transaction == nullptr)
        return answer(found.error != Error::none ? found.error
                                                 : Error::invalid_producer_id_mapping);
    if (asked.verify_only) {
        AddPartitionsToTxnResult verified;
        Error const error = verify(*found.transaction, asked, verified);
        if (error == Error::none)
            calls_.partitions(reply) = std::move(verified.partitions);
        return answer(error);
    }
    if (!all_known(at.image, calls_.partitions(reply)))
        return answer(Error::none);
    if (auto const refused = refuse_add(at.switches, *found.transaction, asked.producer_id,
                                        asked.producer_epoch, asked.partitions)) {
        record_rejection(asked.transactional_id, found.entry->epoch, *refused);
        if (*refused != Error::none)
            at.out.note(
                words::TransactionStepRefused{.transactional_id = asked.transactional_id,
                                              .step = words::TransactionStepRefused::Step::add,
                                              .producer = asked.producer_id,
                                              .epoch = asked.producer_epoch,
                                              .error = *refused,
                                              .state = found.transaction->is.state,
                                              .epoch_now = found.transaction->is.producer_epoch});
        return answer(*refused);
    }
    append(at, *found.entry, *found.transaction,
           found.transaction->prepare_add(asked.partitions, at.env.wall), reply);
}

void TransactionCoordinator::on_add_offsets(CoordinatorContext const& at, RequestId request,
                                            AddOffsetsToTxnRequest const& message)
{
    auto const answer = [&](Error error) { at.out.reply(request, AddOffsetsToTxnResponse{error}); };
    auto const partition =
        internal_partition_in(at.image, consumer_offsets_topic_name, message.group);
    if (!partition)
        return answer(Error::coordinator_not_available);
    Found const found = find_transaction(at, message.transactional_id);
    if (found.error != Error::none || found.transaction == nullptr)
        return answer(found.error != Error::none ? found.error
                                                 : Error::invalid_producer_id_mapping);
    if (auto const refused = refuse_add(at.switches, *found.transaction, message.producer_id,
                                        message.producer_epoch, {*partition})) {
        record_rejection(message.transactional_id, found.entry->epoch, *refused);
        return answer(*refused);
    }
    append(at, *found.entry, *found.transaction,
           found.transaction->prepare_add({*partition}, at.env.wall), AddOffsetsReply{request});
}

// -- EndTxn -------------------------------------------------------------------------------------
void TransactionCoordinator::on_end_txn(CoordinatorContext const& at, RequestId request,
                                        EndTxnRequest const& message)
{
    Found const found = find_transaction(at, message.transactional_id);
    if (found.error != Error::none || found.transaction == nullptr) {
        at.out.reply(request,
                     EndTxnResponse{found.error != Error::none ? found.error
                                                               : Error::invalid_producer_id_mapping,
                                    no_producer, -1});
        return;
    }
    TransactionEnd const end{.producer_id = message.producer_id,
                             .producer_epoch = message.producer_epoch,
                             .commit = message.committed,
                             .client = message.client_version,
                             .fencing = false,
                             .takes_epoch = bumps_epoch(message.client_version)};
    end_transaction(at, *found.entry, *found.transaction, end,
                    EndReply{request, std::nullopt, false});
}

// TransactionMetadata.prepareFenceProducerEpoch and prepareTransitionTo throw.
bool TransactionCoordinator::has_no_epoch_left(CoordinatorContext const& at,
                                               TransactionMetadata const& transaction) const
{
    return bumps_epoch(version_in(at.image)) &&
           transaction.is.producer_epoch == last_epoch(at.switches[rule::few_epochs]) &&
           !fixed_or_hit(at.switches[rule::fence_takes_new_id], "fence-takes-new-id");
}

void TransactionCoordinator::end_transaction(CoordinatorContext const& at, Entry& entry,
                                             TransactionMetadata& transaction, TransactionEnd end,
                                             EndReply reply)
{
    auto [error, write] = judge_end(at.switches, transaction, end);
    ProducerId next_id = no_producer;
    if (error == Error::none && write && end.takes_epoch && has_no_epoch_left(at, transaction)) {
        error = Error::unknown_server_error;
    } else if (error == Error::none && write && end.takes_epoch &&
               (!end.fencing || at.switches[rule::fence_takes_new_id]) &&
               is_epoch_exhausted(transaction.is.producer_epoch, at.switches[rule::few_epochs])) {
        auto const id = at.broker.next_producer_id();
        if (id)
            next_id = *id;
        else
            error = Error::coordinator_load_in_progress;
    }
    if (error != Error::none || !write) {
        using Step = words::TransactionStepRefused::Step;
        at.out.note(words::TransactionStepRefused{.transactional_id = transaction.transactional_id,
                                                  .step = end.commit ? Step::commit : Step::abort,
                                                  .producer = end.producer_id,
                                                  .epoch = end.producer_epoch,
                                                  .error = error,
                                                  .state = transaction.is.state,
                                                  .epoch_now = transaction.is.producer_epoch});
        record_rejection(transaction.transactional_id, entry.epoch, error);
        bool const said = error == Error::none;
        if (!said && reply.end)
            at.out.observe(EndRefused{at.self, entry.epoch.value, transaction.transactional_id,
                                      end.producer_id, end.producer_epoch, error});
        if (reply.end)
            at.out.reply(*reply.end,
                         EndTxnResponse{error, said ? transaction.is.producer_id : no_producer,
                                        said ? transaction.is.producer_epoch : std::int16_t{-1}});
        if (reply.init)
            at.out.reply(*reply.init, InitProducerIdResponse{error, no_producer, -1});
        return;
    }
    TransactionMetadata::End const what{end.commit, end.client, next_id, end.takes_epoch};
    append(at, entry, transaction, transaction.prepare_end(what, at.env.wall), std::move(reply));
}

}  // namespace odradek::kafka
