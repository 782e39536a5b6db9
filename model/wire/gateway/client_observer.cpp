#include "model/wire/gateway/client_observer.h"

#include <fmt/format.h>

#include "model/messages/consumer_group_heartbeat.h"
#include "model/messages/delete_records.h"
#include "model/messages/init_producer_id.h"
#include "model/messages/join_group.h"
#include "model/wire/messages.h"
#include "model/wire/observer/coverage.h"
#include "model/wire/observer/fetched_records.h"

namespace odradek::kafka::wire {

void ClientObserver::on_received(Context const& context, std::any const& body)
{
    auto const continues = [&](std::int64_t producer, std::int16_t epoch) {
        transactions_.on_activity(context, clients_.sender(context), {ProducerId{producer}, epoch});
    };
    if (auto const* const end = std::any_cast<EndTxnRequest>(&body))
        transactions_.on_end_sent(context, {ProducerId{end->producer_id}, end->producer_epoch},
                                  end->committed);
    else if (auto const* const offsets = std::any_cast<AddOffsetsToTxnRequest>(&body))
        continues(offsets->producer_id, offsets->producer_epoch);
    else if (auto const* const commit = std::any_cast<TxnOffsetCommitRequest>(&body))
        continues(commit->producer_id, commit->producer_epoch);
    else if (auto const* const add = std::any_cast<AddPartitionsToTxnRequest>(&body)) {
        if (!add->v3_and_below_transactional_id.empty())
            continues(add->v3_and_below_producer_id, add->v3_and_below_producer_epoch);
        for (auto const& transaction : add->transactions)
            if (!transaction.verify_only)
                continues(transaction.producer_id, transaction.producer_epoch);
    }
}

void ClientObserver::identify(Context const& context, std::string const& topic,
                              std::int32_t partition, RecordBatch& batch)
{
    produces_.identify(produce_context(context), clients_.sender(context), topic, partition, batch);
}

void ClientObserver::use_group(Context const& context, std::string const& group)
{
    if (groups_.insert(group).second)
        context.observations.emplace_back(ExternalGroupUse{group});
}

void ClientObserver::on_dispatched(Context const& context, Message const& request)
{
    if (auto const* const produce = get_if<kafka::ProduceRequest>(&request)) {
        produces_.on_dispatched(produce_context(context), *produce);
    } else if (auto const* const join = get_if<kafka::JoinGroupRequest>(&request)) {
        use_group(context, join->group);
    } else if (auto const* const heartbeat =
                   get_if<kafka::ConsumerGroupHeartbeatRequest>(&request)) {
        use_group(context, heartbeat->group);
    } else if (auto const* const commit = get_if<kafka::OffsetCommitRequest>(&request)) {
        use_group(context, commit->group);
        commits_.on_dispatched(context, commit->group, commit->partitions, partitions_,
                               std::nullopt);
    } else if (auto const* const offsets = get_if<kafka::TxnOffsetCommitRequest>(&request)) {
        use_group(context, offsets->group);
        commits_.on_dispatched(
            context, offsets->group, offsets->partitions, partitions_,
            transactions_.current({offsets->producer_id, offsets->producer_epoch}));
    } else if (auto const* const deletion = get_if<kafka::DeleteRecordsRequest>(&request)) {
        for (auto const& part : deletion->partitions)
            if (partitions_.contains(part.partition) && part.offset >= delete_to_high_watermark)
                context.observations.emplace_back(
                    DeletionAsked{sender(context), part.partition, part.offset});
    }
}

void ClientObserver::on_delivered(Context const& context, ResponsePayload const& response)
{
    for (ResponsePayload::Exchange const& exchange : response.exchanges)
        on_response(context, exchange.request->message, exchange.response);
    if (!response.request->batches.empty())
        report_refused_batches(context, response);
}

// The error of a batch that was never dispatched appears only in the encoded response.
void ClientObserver::report_refused_batches(Context const& context, ResponsePayload const& response)
{
    RequestPayload const& request = *response.request;
    std::multiset<check::BatchIdentity> dispatched;
    for (ResponsePayload::Exchange const& exchange : response.exchanges)
        if (auto const* const produce = get_if<kafka::ProduceRequest>(&exchange.request->message))
            for (ProducePartition const& part : produce->partitions)
                dispatched.emplace(*part.batch);
    if (dispatched.size() == request.batches.size())
        return;

    ByteReader reader(std::string_view{response.bytes}.substr(sizeof request.frame.correlation_id));
    Codec codec(reader, {request.frame.version,
                         request.frame.version >= request.frame.api->first_flexible_version});
    codec.tagged_fields({});
    ProduceResponse decoded;
    transfer(codec, decoded);
    std::map<std::tuple<std::int32_t, Uuid, std::string_view>, Error> errors;
    for (auto const& topic : decoded.responses)
        for (auto const& part : topic.partition_responses)
            errors[{part.index, topic.topic_id, topic.name}] = part.error_code;

    auto parsed = request.batches.begin();
    for (auto const& topic : std::any_cast<ProduceRequest const&>(request.frame.body).topic_data)
        for (auto const& part : topic.partition_data) {
            BatchRef const& batch = (parsed++)->batch;
            if (!batch || dispatched.extract(check::BatchIdentity(*batch)))
                continue;
            // There is no error if the request repeats the partition: the last batch wins.
            Error const error = errors[{part.index, topic.topic_id, topic.name}];
            produces_.on_refused(produce_context(context), *batch,
                                 error == Error::none ? Error::operation_not_attempted : error);
        }
}

void ClientObserver::on_response(Context const& context, Message const& request,
                                 Message const& response)
{
    if (auto const* const produced = get_if<kafka::ProduceResponse>(&response)) {
        produces_.on_response(produce_context(context), get<kafka::ProduceRequest>(request),
                              *produced);
    } else if (auto const* const fetched = get_if<kafka::FetchResponse>(&response)) {
        auto const& fetch = get<kafka::FetchRequest>(request);
        for (auto const& part : fetched->partitions)
            if (fetch.replica == no_broker && !part.batches.empty())
                context.observations.emplace_back(fetched_records(
                    sender(context), context.origin.broker, fetch.read_committed, part));
    } else if (auto const* const committed = get_if<kafka::OffsetCommitResponse>(&response)) {
        auto const& commit = get<kafka::OffsetCommitRequest>(request);
        auto offsets = commits_.on_response(context, sender(context), committed->partitions);
        if (!offsets.empty())
            context.observations.emplace_back(OffsetsAcknowledged{
                sender(context), commit.group, commit.generation, std::move(offsets)});
    } else if (auto const* const deleted = get_if<kafka::DeleteRecordsResponse>(&response)) {
        for (auto const& part : deleted->partitions)
            if (part.error == Error::none)
                context.observations.emplace_back(
                    RecordsDeleted{sender(context), part.partition, part.low_watermark});
    } else {
        on_transaction_response(context, request, response);
    }
}

void ClientObserver::on_transaction_response(Context const& context, Message const& request,
                                             Message const& response)
{
    if (auto const* const granted = get_if<kafka::InitProducerIdResponse>(&response)) {
        if (granted->error != Error::none)
            return;
        context.observations.emplace_back(
            ProducerIdAllocated{sender(context), granted->producer_id, granted->producer_epoch});
        auto const& init = get<kafka::InitProducerIdRequest>(request).transactional.value;
        if (!init.transactional_id.empty())
            transactions_.on_initialized(context, clients_.sender(context), init.transactional_id,
                                         {granted->producer_id, granted->producer_epoch});
    } else if (auto const* const offsets = get_if<kafka::TxnOffsetCommitResponse>(&response)) {
        commits_.on_response(context, sender(context), offsets->partitions);
    } else if (auto const* const ended = get_if<kafka::EndTxnResponse>(&response)) {
        auto const& end = get<kafka::EndTxnRequest>(request);
        commits_.on_transaction_end(transactions_.on_end_response(context, end, *ended),
                                    end.committed);
        if (Error const error = ended->error;
            error == Error::producer_fenced || error == Error::invalid_producer_epoch ||
            error == Error::invalid_txn_state || error == Error::invalid_producer_id_mapping)
            context.observations.emplace_back(
                ClientError{sender(context), "transaction", to_string(error)});
    }
}

void ClientObserver::on_abandoned(Context const& context, Message const& request)
{
    if (auto const* const produce = get_if<kafka::ProduceRequest>(&request))
        produces_.on_abandoned(produce_context(context), *produce);
    on_closed(context);
}

void ClientObserver::on_closed(Context const& context)
{
    transactions_.on_closed(context.origin.connection);
    commits_.on_closed(context.origin.connection);
}

void ClientObserver::forward(Context const& context, Observation observation)
{
    partitions_.see(observation);
    commits_.see(observation);
    auto const* const appended = get_if<RecordsAppended>(&observation);
    if (appended == nullptr || !appended->as_leader)
        return context.observations.push_back(std::move(observation));
    context.observations.push_back(observation);
    if (appended->batch->from_producer())
        produces_.on_appended(produce_context(context), *appended);
}

void ClientObserver::on_settle(Context const& context)
{
    produces_.on_settle(produce_context(context));
}

void ClientObserver::check_end(check::ClusterEnd const& end, Names const& names,
                               check::Verdicts& verdicts) const
{
    commits_.finish(end, partitions_, names, verdicts);
}

void ClientObserver::describe(ExternalResult& external, std::vector<Notice>& notices) const
{
    produces_.add_notices(notices);
    if (std::uint64_t const count = transactions_.ambiguous_boundaries(); count != 0)
        notices.push_back(
            {"transactions-not-checked", "",
             fmt::format("external producers continued in the same epoch before their EndTxn had "
                         "succeeded (occurrences: {}); the records of those transactions were not "
                         "checked for loss or isolation",
                         count)});
    add_coverage_limits(external, notices);
}

}  // namespace odradek::kafka::wire
