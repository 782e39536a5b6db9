// DescribeTransactions and ListTransactions (KIP-664): views of the coordinator's state. Source:
// TransactionCoordinator.handleDescribeTransactions, TransactionStateManager.listTransactionStates.
#include <algorithm>
#include <set>
#include <utility>

#include "model/base/text/name_pattern.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

namespace {

std::int64_t transaction_start_ms(TransactionSnapshot const& transaction)
{
    return transaction.start == Instant{} ? -1 : transaction.start.ms();
}

DescribeTransactionsResponse::TransactionState describe_transactional_id(Call const& call,
                                                                         std::string const& id)
{
    if (Error const denial =
            call.authorize(AclOperation::describe, AclResource::transactional_id, id);
        denial != Error::none)
        return {denial, id};
    if (id.empty())
        return {Error::invalid_request, id};
    auto const owner = internal_partition_in(call.image(), transaction_state_topic_name, id);
    auto const& entries = call.broker().transactions().shards().entries();
    auto const entry = std::find_if(entries.begin(), entries.end(), [&](auto const& candidate) {
        return candidate.log() == owner;
    });
    if (entry == entries.end())
        return {Error::not_coordinator, id};
    if (entry->loading)
        return {Error::coordinator_load_in_progress, id};
    auto const found = entry->shard.transactions.find(id);
    if (found == entry->shard.transactions.end())
        return {Error::transactional_id_not_found, id};
    TransactionSnapshot const& transaction = found->second.is;
    DescribeTransactionsResponse::TransactionState result{
        .transactional_id = id,
        .transaction_state = std::string(name_of(transaction.state)),
        .transaction_timeout_ms = static_cast<std::int32_t>(transaction.timeout.ms()),
        .transaction_start_time_ms = transaction_start_ms(transaction),
        .producer_id = transaction.producer_id.value,
        .producer_epoch = transaction.producer_epoch};
    for (TopicPartition const partition : transaction.partitions)
        if (auto const topic = call.image().topic(partition.topic);
            topic && call.permits(AclOperation::describe, AclResource::topic, topic->name())) {
            if (result.topics.empty() || result.topics.back().topic != topic->name())
                result.topics.push_back({topic->name(), {}});
            result.topics.back().partitions.push_back(partition.partition);
        }
    return result;
}

}  // namespace

void handle(Call& call, DescribeTransactionsRequest const& request)
{
    DescribeTransactionsResponse response;
    std::int64_t partitions = 0;  // A request can repeat a large transaction.
    for (std::string const& id : request.transactional_ids) {
        response.transaction_states.push_back(describe_transactional_id(call, id));
        for (auto const& topic : response.transaction_states.back().topics)
            partitions += std::ssize(topic.partitions);
        if (partitions > max_request_elements)
            return call.reject("the DescribeTransactions response is too large; request fewer IDs");
    }
    call.respond(std::move(response));
}

void handle(Call& call, ListTransactionsRequest const& request)
{
    auto const& entries = call.broker().transactions().shards().entries();
    if (std::any_of(entries.begin(), entries.end(),
                    [](auto const& entry) { return entry.loading; }))
        return call.respond(
            ListTransactionsResponse{.error_code = Error::coordinator_load_in_progress});
    std::string const expression = request.transactional_id_pattern.value_or("");
    NamePattern const pattern(expression, NamePattern::ReadBy::wire);
    if (!pattern.problem().empty())
        return call.respond(
            ListTransactionsResponse{.error_code = Error::invalid_regular_expression});
    std::set<std::int64_t> const producers(request.producer_id_filters.begin(),
                                           request.producer_id_filters.end());
    std::set<std::string_view> const states(request.state_filters.begin(),
                                            request.state_filters.end());
    ListTransactionsResponse response;
    for (std::string_view const name : states)
        if (std::none_of(all_transaction_states.begin(), all_transaction_states.end(),
                         [&](TransactionState state) { return name_of(state) == name; }))
            response.unknown_state_filters.emplace_back(name);
    for (auto const& entry : entries)
        for (auto const& [id, metadata] : entry.shard.transactions) {
            TransactionSnapshot const& transaction = metadata.is;
            std::int64_t const age_ms = call.env().wall.ms() - transaction_start_ms(transaction);
            if ((producers.empty() || producers.contains(transaction.producer_id.value)) &&
                (states.empty() || states.contains(name_of(transaction.state))) &&
                (request.duration_filter < 0 || age_ms > request.duration_filter) &&
                (expression.empty() || pattern.matches(id)) &&
                call.permits(AclOperation::describe, AclResource::transactional_id, id))
                response.transaction_states.push_back(
                    {id, transaction.producer_id.value, std::string(name_of(transaction.state))});
        }
    call.respond(std::move(response));
}

}  // namespace odradek::kafka::serving
