// InitProducerId, AddPartitionsToTxn, AddOffsetsToTxn and EndTxn. The version of each request, not
// the cluster's transaction.version, selects the transaction protocol (KIP-890). Source: KafkaApis.
#include <utility>

#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/transactions/add_offsets_to_txn.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/end_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/protocol/internal_topics.h"
#include "model/kafka/metadata/image.h"
#include "model/serving/wire/handlers/records/local_replica.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::int16_t add_partitions_for_brokers = 4;
constexpr std::int16_t end_txn_with_epoch_bump = 5;

// KIP-588: older clients do not know PRODUCER_FENCED.
Error transaction_error_for_client(Call const& call, Error error)
{
    int const since = call.payload().frame.api->key == ApiKey::init_producer_id ? 4 : 2;
    return error == Error::producer_fenced && call.version() < since ? Error::invalid_producer_epoch
                                                                     : error;
}

using AddedToTransaction = AddPartitionsToTxnResponse::AddPartitionsToTxnResult;

// Calls visit(Error&) for the partitions that have no error yet.
template <class Visit>
void for_each_undecided_partition(AddedToTransaction& result, Visit visit)
{
    for (auto& topic : result.topic_results)
        for (auto& partition : topic.results_by_partition)
            if (partition.partition_error_code == Error::none)
                visit(partition.partition_error_code);
}

// Either adds the transaction to `additions`, or fails all of its partitions.
AddedToTransaction
check_added_partitions(Call const& call,
                       AddPartitionsToTxnRequest::AddPartitionsToTxnTransaction const& wanted,
                       kafka::AddPartitionsToTxnRequest& additions)
{
    AddedToTransaction result{wanted.transactional_id, {}};
    std::vector<TopicPartition> partitions;
    Error failure = wanted.transactional_id.empty() ? Error::invalid_request : Error::none;
    for (auto const& topic : wanted.topics) {
        auto const id = call.topic_id(topic.name);
        result.topic_results.push_back({topic.name, {}});
        for (std::int32_t const index : topic.partitions) {
            Error error = Error::none;
            if (call.version() < add_partitions_for_brokers &&
                (is_internal_topic_name(topic.name) ||
                 call.authorize_topic(AclOperation::write, topic.name) != Error::none))
                error = Error::topic_authorization_failed;
            else if (!id || call.image().partition({*id, index}) == nullptr)
                error = Error::unknown_topic_or_partition;
            // Unlike Kafka: a marker would end up among the coordinator's own records.
            else if (topic.name == transaction_state_topic_name)
                error = Error::invalid_topic_exception;
            else
                partitions.push_back({*id, index});
            if (error != Error::none)
                failure = Error::operation_not_attempted;
            result.topic_results.back().results_by_partition.push_back({index, error});
        }
    }
    if (failure != Error::none)
        for_each_undecided_partition(result, [&](Error& error) { error = failure; });
    else
        additions.transactions.push_back({wanted.transactional_id, ProducerId{wanted.producer_id},
                                          wanted.producer_epoch, wanted.verify_only,
                                          std::move(partitions)});
    return result;
}

void respond_to_add_partitions(Call& call, std::vector<AddedToTransaction> results,
                               kafka::AddPartitionsToTxnResponse const& added)
{
    std::vector<Error> errors;
    for (AddPartitionsToTxnResult const& transaction : added.results)
        for (AddedPartition const& partition : transaction.partitions)
            errors.push_back(transaction_error_for_client(call, partition.error));
    auto next = errors.begin();
    for (AddedToTransaction& result : results)
        for_each_undecided_partition(result, [&](Error& error) { error = *next++; });
    AddPartitionsToTxnResponse response;
    if (call.version() < add_partitions_for_brokers)
        response.results_by_topic_v3_and_below = std::move(results.front().topic_results);
    else
        response.results_by_transaction = std::move(results);
    call.respond(std::move(response));
}

}  // namespace

void handle(Call& call, InitProducerIdRequest const& request)
{
    ProducerId const producer{request.producer_id};
    if (request.transactional_id == "" ||
        (producer == no_producer) != (request.producer_epoch == -1))
        return call.respond(
            InitProducerIdResponse{.error_code = Error::invalid_request, .producer_epoch = -1});
    kafka::InitProducerIdRequest init;
    if (request.transactional_id)
        init.transactional.value = {*request.transactional_id,
                                    client_timeout(request.transaction_timeout_ms), producer,
                                    request.producer_epoch};
    call.ask(std::move(init), [](Call& resumed, kafka::InitProducerIdResponse const& result) {
        resumed.respond(InitProducerIdResponse{
            .error_code = transaction_error_for_client(resumed, result.error),
            .producer_id = result.producer_id.value,
            .producer_epoch = result.producer_epoch});
    });
}

void handle(Call& call, AddPartitionsToTxnRequest const& request)
{
    kafka::AddPartitionsToTxnRequest additions;
    std::vector<AddedToTransaction> results;
    if (call.version() < add_partitions_for_brokers)
        results.push_back(check_added_partitions(
            call,
            {request.v3_and_below_transactional_id, request.v3_and_below_producer_id,
             request.v3_and_below_producer_epoch, false, request.v3_and_below_topics},
            additions));
    for (auto const& transaction : request.transactions)
        results.push_back(check_added_partitions(call, transaction, additions));
    if (additions.transactions.empty())
        return respond_to_add_partitions(call, std::move(results), {});
    call.ask(std::move(additions),
             [pending = std::move(results)](
                 Call& resumed, kafka::AddPartitionsToTxnResponse const& added) mutable {
                 respond_to_add_partitions(resumed, std::move(pending), added);
             });
}

void handle(Call& call, AddOffsetsToTxnRequest const& request)
{
    if (request.transactional_id.empty())
        return call.respond(AddOffsetsToTxnResponse{.error_code = Error::invalid_request});
    // Unlike Kafka, the coordinator can add only a partition that exists. Producers look up the
    // group coordinator after this request, so the topic is created here, and they retry.
    if (!call.image().topic(consumer_offsets_topic_name)) {
        auto const retry = [](Call& resumed, kafka::FindCoordinatorResponse const&) {
            resumed.respond(
                AddOffsetsToTxnResponse{.error_code = Error::coordinator_load_in_progress});
        };
        return call.ask(kafka::FindCoordinatorRequest{CoordinatorType::group, request.group_id},
                        retry);
    }
    kafka::AddOffsetsToTxnRequest addition{request.transactional_id,
                                           ProducerId{request.producer_id}, request.producer_epoch,
                                           request.group_id};
    call.ask(std::move(addition), [](Call& resumed, kafka::AddOffsetsToTxnResponse const& result) {
        resumed.respond(AddOffsetsToTxnResponse{
            .error_code = transaction_error_for_client(resumed, result.error)});
    });
}

void handle(Call& call, EndTxnRequest const& request)
{
    if (request.transactional_id.empty())
        return call.respond(EndTxnResponse{.error_code = Error::invalid_request});
    kafka::EndTxnRequest end{request.transactional_id, ProducerId{request.producer_id},
                             request.producer_epoch, request.committed,
                             call.version() >= end_txn_with_epoch_bump ? TransactionVersion::tv2
                                                                       : TransactionVersion::tv0};
    call.ask(std::move(end), [](Call& resumed, kafka::EndTxnResponse const& result) {
        resumed.respond(
            EndTxnResponse{.error_code = transaction_error_for_client(resumed, result.error),
                           .producer_id = result.producer_id.value,
                           .producer_epoch = result.producer_epoch});
    });
}

}  // namespace odradek::kafka::serving
