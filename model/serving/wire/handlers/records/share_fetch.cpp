// ShareFetch and ShareAcknowledge (KIP-932). Source: KafkaApis.
#include "model/base/messages/share_fetch.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "model/kafka/broker/share/share_requests.h"
#include "model/serving/wire/handlers/cluster/broker_endpoints.h"
#include "model/serving/wire/handlers/error_messages.h"
#include "model/serving/wire/handlers/groups/group_call.h"
#include "model/serving/wire/handlers/records/local_replica.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::int8_t record_limit_mode = 1;

// A partition that can never exist has no ID in the model, so it does not enter the share session.
std::optional<TopicPartition> possible_share_partition(Uuid uuid, std::int32_t index)
{
    auto const topic = topic_of_uuid(uuid);
    return topic && index >= 0 ? std::optional(TopicPartition{*topic, index}) : std::nullopt;
}

// Returns false if the call has ended.
template <class Response, class Request, class ModelRequest>
bool translate_share_request(Call& call, Request const& request, ModelRequest& to)
{
    bool const enabled = groups::serves_share_groups(call);
    if (!enabled || !request.group_id || !request.member_id ||
        !groups::is_share_member_id(call, *request.member_id)) {
        call.respond(
            Response{.error_code = enabled ? Error::invalid_request : Error::unsupported_version});
        return false;
    }
    for (auto const& topic : request.topics)
        if (std::optional<std::string> const name = call.topic_name(topic.topic_id)) {
            // Only records the needed ACL. `denied_topics` below enforces it.
            call.authorize_topic(AclOperation::read, *name);
        } else if (call.security().spec.has_authorizer) {
            // Kafka passes a null name to its authorizer.
            call.respond(Response{.error_code = Error::unknown_server_error});
            return false;
        }
    to.denied_topics.value = call.denied_topics(AclOperation::read);
    to.group = *request.group_id;
    to.member_id = *request.member_id;
    to.session_epoch = request.share_session_epoch;
    to.is_renew_ack = request.is_renew_ack;
    auto const bounded = [](std::int64_t offset) {
        return Offset{std::clamp(offset, -groups::max_share_offset, groups::max_share_offset)};
    };
    std::map<TopicPartition, std::size_t> positions;
    for (auto const& topic : request.topics)
        for (auto const& requested : topic.partitions) {
            auto const id = possible_share_partition(topic.topic_id, requested.partition_index);
            if (!id)
                continue;
            if (positions.emplace(*id, to.partitions.size()).second)
                to.partitions.push_back({*id});
            auto& batches = to.partitions[positions[*id]].acknowledgements;
            batches.clear();  // A repeated partition replaces the earlier one.
            for (auto const& batch : requested.acknowledgement_batches) {
                batches.push_back({bounded(batch.first_offset), bounded(batch.last_offset), {}});
                for (std::int8_t const type : batch.acknowledge_types)
                    batches.back().types.push_back(AcknowledgeType{type});
            }
        }
    return !groups::exceeds_limit(call, to.partitions.size(), 10'000, "partitions");
}

// `fill(from, to)` copies the fields that only one of the two responses has.
template <class Response, class Request, class Result, class Fill>
void respond_to_share_request(Call& call, Request const& request, Result const& result, Fill fill)
{
    Response response{.error_code = result.error};
    if (result.error != Error::none)
        return call.respond(std::move(response));
    response.acquisition_lock_timeout_ms =
        static_cast<std::int32_t>(result.acquisition_lock_timeout.ms());
    std::map<Uuid, std::vector<typename Response::PartitionData>> topics;
    auto const add = [&](Uuid topic, std::int32_t index, Error error) {
        topics[topic].push_back({index, error});
        return &topics[topic].back();
    };
    for (auto const& from : result.partitions) {
        auto& to = *add(uuid_of(from.partition.topic), from.partition.partition, from.error);
        if (from.current_leader) {
            to.current_leader = {from.current_leader->leader.value,
                                 from.current_leader->leader_epoch.value};
            add_leader_endpoint(call, from.current_leader->leader, response.node_endpoints);
        } else if (from.error == Error::not_leader_or_follower ||
                   from.error == Error::fenced_leader_epoch) {
            to.current_leader = {-1, -1};
        }
        fill(from, to);
    }
    for (auto const& topic : request.topics)
        for (auto const& requested : topic.partitions)
            if (!possible_share_partition(topic.topic_id, requested.partition_index))
                add(topic.topic_id, requested.partition_index,
                    call.topic_id(topic.topic_id) ? Error::unknown_topic_or_partition
                                                  : Error::unknown_topic_id);
    for (auto& [topic, partitions] : topics)
        response.responses.push_back({topic, std::move(partitions)});
    call.respond(std::move(response));
}

// Kafka sends no message for acknowledgements that it denies, or rejects as malformed.
template <class ModelRequest>
std::optional<std::string> acknowledge_message(ModelRequest const& request, TopicPartition id,
                                               Error error)
{
    auto const is_malformed = [&](ShareRequestPartition const& requested) {
        return requested.partition == id &&
               !share::are_well_formed(requested.acknowledgements, request.is_renew_ack);
    };
    if (error == Error::none || error == Error::topic_authorization_failed ||
        std::any_of(request.partitions.begin(), request.partitions.end(), is_malformed))
        return std::nullopt;
    return default_message(error);
}

// A session's first response also lists the partitions without records.
void add_empty_share_partitions(kafka::ShareFetchRequest const& fetch,
                                kafka::ShareFetchResponse& result)
{
    std::set<TopicPartition> listed;
    for (ShareFetchPartitionResponse const& fetched : result.partitions)
        listed.insert(fetched.partition);
    for (ShareRequestPartition const& requested : fetch.partitions)
        if (!listed.contains(requested.partition))
            result.partitions.push_back({requested.partition});
}

void copy_acquired_records(ShareFetchPartitionResponse const& from,
                           ShareFetchResponse::PartitionData& to)
{
    to.acknowledge_error_code = from.acknowledge_error;
    for (BatchRef const& batch : from.batches)
        batch->write_to(to.records->data);
    for (AcquiredRecords const& range : from.acquired)
        to.acquired_records.push_back(
            {range.first_offset.value, range.last_offset.value, range.delivery_count});
}

}  // namespace

void handle(Call& call, ShareFetchRequest const& request)
{
    kafka::ShareFetchRequest fetch;
    if (!translate_share_request<ShareFetchResponse>(call, request, fetch))
        return;
    fetch.max_wait = client_timeout(request.max_wait_ms);
    fetch.min_bytes = request.min_bytes;
    fetch.max_bytes = request.max_bytes;
    fetch.max_records = request.max_records;
    fetch.batch_size = request.batch_size;
    fetch.record_limit = request.share_acquire_mode == record_limit_mode;
    for (auto const& topic : request.forgotten_topics_data)
        for (std::int32_t const index : topic.partitions)
            if (auto const id = possible_share_partition(topic.topic_id, index))
                fetch.forgotten.push_back(*id);
    call.ask(fetch, [&request, fetch](Call& resumed, kafka::ShareFetchResponse result) {
        if (fetch.session_epoch == 0 && fetch.max_records != 0)
            add_empty_share_partitions(fetch, result);
        auto const fill = [&](auto const& from, auto& to) {
            copy_acquired_records(from, to);
            to.acknowledge_error_message =
                acknowledge_message(fetch, from.partition, from.acknowledge_error);
        };
        respond_to_share_request<ShareFetchResponse>(resumed, request, result, fill);
    });
}

void handle(Call& call, ShareAcknowledgeRequest const& request)
{
    kafka::ShareAcknowledgeRequest acknowledge;
    if (!translate_share_request<ShareAcknowledgeResponse>(call, request, acknowledge))
        return;
    call.ask(acknowledge, [&request, acknowledge](Call& resumed, auto const& result) {
        auto const fill = [&](auto const& from, auto& to) {
            to.error_message = acknowledge_message(acknowledge, from.partition, from.error);
        };
        respond_to_share_request<ShareAcknowledgeResponse>(resumed, request, result, fill);
    });
}

}  // namespace odradek::kafka::serving
