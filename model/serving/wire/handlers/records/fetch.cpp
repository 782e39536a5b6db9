// Fetch, for consumers. Source: KafkaApis.handleFetchRequest.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/record_bytes/message_set.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/replica/partition.h"
#include "model/serving/wire/handlers/cluster/broker_endpoints.h"
#include "model/serving/wire/handlers/records/fetch_translation.h"
#include "model/serving/wire/handlers/records/local_replica.h"
#include "model/serving/wire/handlers/security/error_responses.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::int16_t fetch_with_magic_1 = 2;
constexpr std::int16_t fetch_with_soft_limits = 3;  // KIP-74
constexpr std::int16_t fetch_with_batches = 4;
constexpr std::int16_t fetch_with_storage_error = 6;
constexpr std::int16_t fetch_with_zstd = 10;
constexpr std::int16_t fetch_with_leader_hints = 16;  // KIP-951

constexpr std::int32_t future_local_replica_id = -3;
// Incremental requests could otherwise grow a session without bound.
constexpr std::size_t max_unknown_fetch_partitions = 10'000;

using FetchResult = FetchResponse::PartitionData;

FetchResult failed_fetch(std::int32_t index, Error error)
{
    return {.partition_index = index, .error_code = error, .high_watermark = -1};
}

// Only adjacent partitions share a topic entry, because their order matters (KIP-74).
std::vector<FetchResult>& fetch_results_of(FetchResponse& response, FetchTopicKey const& key)
{
    auto& topics = response.responses;
    if (topics.empty() || topics.back().topic_id != key.first || topics.back().topic != key.second)
        topics.push_back({key.second, key.first, {}});
    return topics.back().partitions;
}

std::string fetched_batch_bytes(Call const& call, FetchPartitionResponse const& read)
{
    std::string bytes;
    bytes.reserve(fetched_bytes(read));
    for (BatchRef const& batch : read.batches)
        batch->write_to(bytes);
    if (read.batches.empty() || read.partial_batch.value.bytes == 0)
        return bytes;
    // Kafka cuts the log at the byte limit, and clients must discard the incomplete batch.
    if (BatchRef const next =
            local_batch_at(call, read.partition, read.batches.back()->end_offset())) {
        std::string whole;
        next->write_to(whole);
        bytes.append(whole, 0,
                     std::min<std::size_t>(read.partial_batch.value.bytes, whole.size() - 1));
    }
    return bytes;
}

std::string fetched_message_set(Call const& call, FetchPartitionResponse const& read,
                                FetchPartition const& wanted)
{
    std::string bytes;
    for (BatchRef const& batch : read.batches) {
        if (batch->codec == kafka::Codec::zstd)
            break;
        write_message_set(*batch, call.version() >= fetch_with_magic_1 ? 1 : 0, wanted.fetch_offset,
                          bytes);
    }
    if (call.version() < fetch_with_soft_limits && std::cmp_greater(bytes.size(), wanted.max_bytes))
        bytes.resize(static_cast<std::size_t>(std::max(wanted.max_bytes, 0)));
    return bytes;
}

// Kafka 4.0 removed this check together with down-conversion (KIP-896).
bool is_unreadable_zstd(Call const& call, FetchPartitionResponse const& read)
{
    if (call.version() >= fetch_with_zstd || call.release() >= KafkaVersion{4, 0})
        return false;
    Partition const* const replica = call.broker().replicas().partition(read.partition);
    return (replica != nullptr && replica->topic().compression_type == kafka::Codec::zstd) ||
           (call.version() < fetch_with_batches && !read.batches.empty() &&
            read.batches.front()->codec == kafka::Codec::zstd);
}

Error fetch_error_for_client(Call const& call, FetchPartitionResponse const& read)
{
    // The replica was removed while the request waited.
    if (read.error == Error::unknown_topic_id)
        return call.image().partition(read.partition) != nullptr
                   ? Error::not_leader_or_follower
                   : Error::unknown_topic_or_partition;
    if (read.error == Error::kafka_storage_error && call.version() < fetch_with_storage_error)
        return Error::not_leader_or_follower;
    return read.error;
}

// Builds the response from that of the replica manager.
struct FetchResponder {
    void operator()(Call& call, kafka::FetchResponse const& read) const;
    FetchResult result_of(Call const& call, FetchPartitionResponse const& read,
                          std::size_t position) const;
    void add_unknown_partitions(Call const& call, FetchResponse& response) const;

    sim::Ref<FetchTopics> topics;
    bool read_committed{false};
    // Only for message sets. These versions have no sessions, so the response has the same order.
    std::vector<FetchPartition> converted;
};

FetchResult FetchResponder::result_of(Call const& call, FetchPartitionResponse const& read,
                                      std::size_t position) const
{
    if (is_unreadable_zstd(call, read))
        return failed_fetch(read.partition.partition, Error::unsupported_compression_type);
    FetchResult result{.partition_index = read.partition.partition,
                       .error_code = fetch_error_for_client(call, read),
                       .high_watermark = read.high_watermark.value,
                       .last_stable_offset = read.last_stable_offset.value,
                       .log_start_offset = read.log_start_offset.value,
                       .aborted_transactions = std::nullopt,
                       .preferred_read_replica = read.preferred_read_replica.value};
    if (read.diverging_epoch) {
        result.diverging_epoch = {read.diverging_epoch->epoch.value,
                                  read.diverging_epoch->end_offset.value};
    } else if (read_committed && read.error == Error::none &&
               read.preferred_read_replica == no_broker) {
        auto& aborted = result.aborted_transactions.emplace();
        for (AbortedTransaction const& transaction : read.aborted_transactions.value)
            aborted.push_back({transaction.producer_id.value, transaction.first_offset.value});
    }
    result.records =
        Bytes{converted.empty() ? fetched_batch_bytes(call, read)
                                : fetched_message_set(call, read, converted[position])};
    return result;
}

// A session remembers the name of a topic ID, even after the topic was deleted or recreated.
void FetchResponder::add_unknown_partitions(Call const& call, FetchResponse& response) const
{
    for (auto const& [key, unknown] : topics->unknown) {
        FetchResult result = failed_fetch(0, Error::unknown_topic_or_partition);
        if (auto const name = topics->uses_topic_ids ? call.topic_name(key.first) : key.second;
            name && call.authorize_topic(AclOperation::read, *name) != Error::none) {
            result.error_code = Error::topic_authorization_failed;
        } else if (topics->uses_topic_ids && unknown.name.empty()) {
            result.error_code = Error::unknown_topic_id;
        } else if (topics->uses_topic_ids &&
                   call.topic_id(unknown.name) != call.topic_id(key.first)) {
            result.error_code = Error::inconsistent_topic_id;
            result.aborted_transactions.reset();
        }
        std::vector<FetchResult>& results = fetch_results_of(response, key);
        for (auto const& [index, wanted] : unknown.partitions)
            results.emplace_back(result).partition_index = index;
    }
}

void FetchResponder::operator()(Call& call, kafka::FetchResponse const& read) const
{
    if (read.error != Error::none)
        return call.respond(FetchResponse{.error_code = read.error});
    FetchResponse response{.session_id = read.session};
    for (std::size_t i = 0; i < read.partitions.size(); ++i) {
        TopicPartition const partition = read.partitions[i].partition;
        FetchResult result = result_of(call, read.partitions[i], i);
        if (call.version() >= fetch_with_leader_hints &&
            (result.error_code == Error::not_leader_or_follower ||
             result.error_code == Error::fenced_leader_epoch)) {
            LeaderHint const hint = current_leader_of(call, partition);
            result.current_leader = {hint.leader.value, hint.leader_epoch.value};
            add_leader_endpoint(call, hint.leader, response.node_endpoints);
        }
        fetch_results_of(response, topics->key_of(partition.topic)).push_back(std::move(result));
    }
    add_unknown_partitions(call, response);
    call.respond(std::move(response));
}

void deny_follower_fetch(Call& call, FetchRequest const& request)
{
    FetchResponse response;
    for (auto const& topic : request.topics)
        for (auto const& partition : topic.partitions)
            fetch_results_of(response, {topic.topic_id, topic.topic})
                .push_back(failed_fetch(partition.partition, Error::topic_authorization_failed));
    call.respond(std::move(response));
}

}  // namespace

void handle(Call& call, FetchRequest const& request)
{
    // Unlike Kafka without ACLs, where any client can pose as a follower.
    for (std::int32_t const replica : {request.replica_id, request.replica_state.replica_id})
        if (replica >= 0 || replica == future_local_replica_id) {
            if (call.authorize_cluster(AclOperation::cluster_action) != Error::none)
                return deny_follower_fetch(call, request);
            return call.reject(fmt::format(
                "Fetch has the replica ID {}, which only a broker may use; set it to -1", replica));
        }
    if (!is_isolation_level(request.isolation_level))
        return respond_with_error(call, Error::unknown_server_error);
    TranslatedFetch fetch = translate_fetch(call, request);
    std::size_t unknown = 0;
    for (auto const& [key, topic] : fetch.topics->unknown)
        unknown += topic.partitions.size();
    if (unknown > max_unknown_fetch_partitions)
        return call.reject(fmt::format("Fetch names more than {} partitions that do not exist; "
                                       "refresh the client's metadata",
                                       max_unknown_fetch_partitions));
    FetchResponder responder{std::move(fetch.topics), fetch.request.read_committed, {}};
    if (call.version() < fetch_with_batches)
        responder.converted = fetch.request.partitions;
    call.ask(std::move(fetch.request), std::move(responder));
}

}  // namespace odradek::kafka::serving
