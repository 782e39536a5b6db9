// DescribeProducers (KIP-664) and DescribeLogDirs (KIP-113). Source: KafkaApis,
// ReplicaManager.describeLogDirs, UnifiedLog.activeProducers.
#include <algorithm>
#include <set>
#include <utility>

#include "model/kafka/broker/broker.h"
#include "model/kafka/controller/topics.h"
#include "model/kafka/replica/partition.h"
#include "model/serving/wire/handlers/error_messages.h"
#include "model/serving/wire/handlers/records/local_replica.h"

namespace odradek::kafka::serving {

namespace {

// A request can repeat a partition with many producers, or one with a long error message.
constexpr std::size_t max_described_producer_bytes = std::size_t{64} << 20;

DescribeProducersResponse::PartitionResponse
describe_partition_producers(Call const& call, std::string const& topic, std::int32_t index)
{
    if (std::string const problem = topic_name_problem(topic); !problem.empty())
        return {index, Error::invalid_topic_exception, "Topic name is invalid: " + problem};
    if (Error const denial = call.authorize_topic(AclOperation::read, topic); denial != Error::none)
        return {index, denial, default_message(denial)};
    auto const id = call.topic_id(topic);
    LocalReplica const local = find_local_replica(call, id, index);
    DescribeProducersResponse::PartitionResponse result{index, local.error};
    if (!id)
        result.error_message = default_message(local.error);
    if (local.replica != nullptr)
        for (ProducerEntry const& producer : local.replica->log().producers().producers())
            result.active_producers.push_back(
                {producer.producer_id.value, producer.epoch,
                 producer.last() != nullptr ? producer.last()->last_sequence : -1,
                 producer.last_timestamp.ms(), producer.coordinator_epoch,
                 producer.txn_first_offset.value});
    return result;
}

// `wanted`: all partitions if it has no value.
DescribeLogDirsResponse::DescribeLogDirsResult
log_dir_result(Call const& call, DescribedLogDir const& directory,
               std::optional<std::set<TopicPartition>> const& wanted)
{
    DescribeLogDirsResponse::DescribeLogDirsResult result{
        directory.error, call.payload().reports.log_dir_path(call.broker(), directory.log_dir)};
    if (directory.error != Error::none)
        return result;
    for (DescribedReplica const& replica : directory.replicas) {
        auto const topic = call.image().topic(replica.partition.topic);
        if (!topic || (wanted && !wanted->contains(replica.partition)))
            continue;
        if (result.topics.empty() || result.topics.back().name != topic->name())
            result.topics.push_back({topic->name(), {}});
        result.topics.back().partitions.push_back({replica.partition.partition,
                                                   static_cast<std::int64_t>(replica.size),
                                                   replica.offset_lag, replica.is_future});
    }
    auto const& cordoned = call.broker().config().broker->cordoned_log_dirs;
    result.is_cordoned =
        call.image().metadata_version().cordoned_log_dirs() &&
        std::find(cordoned.begin(), cordoned.end(), directory.log_dir) != cordoned.end();
    sim::Disk::DeviceState const disk = call.env().disk->device_state(directory.log_dir);
    std::uint64_t const total =
        std::min({disk.capacity, call.payload().setup->max_stored_bytes, std::uint64_t{INT64_MAX}});
    result.total_bytes = static_cast<std::int64_t>(total);
    result.usable_bytes = static_cast<std::int64_t>(total - std::min(total, disk.used));
    return result;
}

}  // namespace

void handle(Call& call, DescribeProducersRequest const& request)
{
    constexpr std::size_t bytes_per_producer = 37;
    DescribeProducersResponse response;
    std::size_t bytes = 0;
    for (auto const& topic : request.topics) {
        response.topics.push_back({topic.name, {}});
        for (std::int32_t const index : topic.partition_indexes) {
            auto result = describe_partition_producers(call, topic.name, index);
            bytes += result.active_producers.size() * bytes_per_producer +
                     result.error_message.value_or("").size();
            if (bytes > max_described_producer_bytes)
                return call.reject(
                    "the DescribeProducers response is too large; request fewer partitions");
            response.topics.back().partitions.push_back(std::move(result));
        }
    }
    call.respond(std::move(response));
}

void handle(Call& call, DescribeLogDirsRequest const& request)
{
    std::optional<std::set<TopicPartition>> wanted;
    if (request.topics) {
        wanted.emplace();
        for (auto const& topic : *request.topics)
            if (auto const id = call.topic_id(topic.topic))
                for (std::int32_t const index : topic.partitions)
                    wanted->insert({*id, index});
    }
    DescribeLogDirsResponse response;
    for (DescribedLogDir const& directory : call.broker().replicas().describe_log_dirs().log_dirs)
        response.results.push_back(log_dir_result(call, directory, wanted));
    call.respond(std::move(response));
}

}  // namespace odradek::kafka::serving
