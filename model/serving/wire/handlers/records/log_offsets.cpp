// ListOffsets, OffsetForLeaderEpoch and DeleteRecords. Source: KafkaApis,
// ReplicaManager.fetchOffset, UnifiedLog.legacyFetchOffsetsBefore.
#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "model/base/protocol/internal_topics.h"
#include "model/kafka/replica/partition.h"
#include "model/serving/wire/handlers/records/local_replica.h"

namespace odradek::kafka::serving {

namespace {

// The partitions of `response` that have no error yet correspond to those of `request`, in order.
// `copy(from, to)` fills in their results.
template <class Request, class Response, class Copy>
void ask_for_remaining_partitions(Call& call, Request request, Response response, Copy copy)
{
    call.ask(std::move(request),
             [pending = std::move(response),
              copy](Call& resumed, typename Request::Response const& results) mutable {
                 auto next = results.partitions.begin();
                 for (auto& topic : pending.topics)
                     for (auto& partition : topic.partitions)
                         if (partition.error_code == Error::none) {
                             partition.error_code = next->error;
                             copy(*next++, partition);
                         }
                 resumed.respond(std::move(pending));
             });
}

// By topic name and partition index: the entries of the request for that partition.
template <class Entry, class Request>
auto entries_by_partition(Request const& request)
{
    std::map<std::string, std::map<std::int32_t, std::vector<Entry>>> grouped;
    for (auto const& topic : request.topics) {
        if (topic.partitions.empty())
            continue;
        auto& partitions = grouped[topic.name];
        for (Entry const& entry : topic.partitions)
            partitions[entry.partition_index].push_back(entry);
    }
    return grouped;
}

bool is_listable_timestamp(std::int64_t timestamp, std::int16_t version)
{
    // The first version for each of the special values -1, -2, ...
    constexpr std::array<std::int16_t, 6> since{0, 0, 7, 8, 9, 11};
    return timestamp >= 0 || (timestamp >= -std::ssize(since) &&
                              version >= since[static_cast<std::size_t>(-timestamp - 1)]);
}

// The segment boundaries up to a time, newest first. Unlike Kafka, this uses a segment's largest
// timestamp instead of the modification time of its file.
std::vector<std::int64_t>
segment_offsets_before(Call const& call, Log const& log,
                       ListOffsetsRequest::ListOffsetsPartition const& wanted, Offset readable_end)
{
    std::vector<std::pair<Offset, Instant>> boundaries;
    for (LogSegment const& segment : log.segments())
        boundaries.emplace_back(std::max(segment.base(), log.start()), segment.largest_timestamp());
    if (!log.segments().back().empty())
        boundaries.emplace_back(log.end(), call.env().wall);
    if (wanted.timestamp == earliest_timestamp)
        boundaries.resize(1);
    while (wanted.timestamp >= 0 && !boundaries.empty() &&
           boundaries.back().second.ms() > wanted.timestamp)
        boundaries.pop_back();
    std::vector<std::int64_t> offsets;
    for (; !boundaries.empty() && std::ssize(offsets) < wanted.max_num_offsets;
         boundaries.pop_back())
        offsets.push_back(boundaries.back().first.value);
    if (std::erase_if(offsets, [&](std::int64_t offset) { return offset > readable_end.value; }) !=
        0)
        offsets.insert(offsets.begin(), readable_end.value);
    return offsets;
}

// Version 0, which Kafka 4.0 removed.
void list_segment_offsets(Call& call, ListOffsetsRequest const& request)
{
    BrokerId const reader{request.replica_id};
    ListOffsetsResponse response;
    for (auto const& [name, partitions] :
         entries_by_partition<ListOffsetsRequest::ListOffsetsPartition>(request)) {
        response.topics.push_back({name, {}});
        for (auto const& [index, entries] : partitions) {
            LocalReplica const local =
                find_local_replica(call, AclOperation::describe, name, index);
            auto& result = response.topics.back().partitions.emplace_back();
            result.partition_index = index;
            if (!is_listable_timestamp(entries.back().timestamp, 0)) {
                result.error_code = Error::unsupported_version;
            } else if (local.replica == nullptr) {
                result.error_code = local.error;
            } else if (!local.replica->is_leader() && reader != debugging_replica) {
                result.error_code = Error::not_leader_or_follower;
            } else {
                Log const& log = local.replica->log();
                result.old_style_offsets =
                    segment_offsets_before(call, log, entries.back(),
                                           reader == no_broker ? log.high_watermark() : log.end());
            }
        }
    }
    call.respond(std::move(response));
}

}  // namespace

void handle(Call& call, ListOffsetsRequest const& request)
{
    if (call.version() == 0)
        return list_segment_offsets(call, request);
    kafka::ListOffsetsRequest list{
        BrokerId{request.replica_id}, request.isolation_level == read_committed_level, {}};
    ListOffsetsResponse response;
    for (auto const& [name, partitions] :
         entries_by_partition<ListOffsetsRequest::ListOffsetsPartition>(request)) {
        response.topics.push_back({name, {}});
        for (auto const& [index, entries] : partitions) {
            auto const& wanted = entries.front();
            LocalReplica local = find_local_replica(call, AclOperation::describe, name, index);
            bool const is_allowed = local.error != Error::topic_authorization_failed;
            if (!is_isolation_level(request.isolation_level))
                local.error = Error::unknown_server_error;
            else if (is_allowed && entries.size() > 1)
                local.error = Error::invalid_request;
            else if (is_allowed && !is_listable_timestamp(wanted.timestamp, call.version()))
                local.error = Error::unsupported_version;
            response.topics.back().partitions.push_back({index, local.error});
            if (local.error == Error::none)
                list.partitions.push_back(
                    {local.id, Epoch{wanted.current_leader_epoch}, wanted.timestamp});
        }
    }
    bool const has_kip_207 = call.version() >= 5;
    auto const copy = [has_kip_207](ListOffsetsPartitionResponse const& from, auto& to) {
        if (from.error == Error::offset_not_available && !has_kip_207)
            to.error_code = Error::leader_not_available;
        to.timestamp = from.timestamp;
        to.offset = from.offset.value;
        to.leader_epoch = from.leader_epoch.value;
    };
    ask_for_remaining_partitions(call, std::move(list), std::move(response), copy);
}

void handle(Call& call, OffsetForLeaderEpochRequest const& request)
{
    OffsetsForLeaderEpochRequest epochs;
    OffsetForLeaderEpochResponse response;
    bool const is_broker = call.is_granted_on_cluster(AclOperation::cluster_action);
    for (auto const& topic : request.topics) {
        response.topics.push_back({topic.topic, {}});
        for (auto const& wanted : topic.partitions) {
            LocalReplica const local =
                is_broker ? find_local_replica(call, call.topic_id(topic.topic), wanted.partition)
                          : find_local_replica(call, AclOperation::describe, topic.topic,
                                               wanted.partition);
            response.topics.back().partitions.push_back({local.error, wanted.partition});
            if (local.error == Error::none)
                epochs.partitions.push_back(
                    {local.id, Epoch{wanted.current_leader_epoch}, Epoch{wanted.leader_epoch}});
        }
    }
    auto const copy = [](EpochEndOffset const& from, auto& to) {
        to.leader_epoch = from.leader_epoch.value;
        to.end_offset = from.end_offset.value;
    };
    ask_for_remaining_partitions(call, std::move(epochs), std::move(response), copy);
}

void handle(Call& call, DeleteRecordsRequest const& request)
{
    kafka::DeleteRecordsRequest deletion{client_timeout(request.timeout_ms), {}};
    DeleteRecordsResponse response;
    for (auto const& [name, partitions] :
         entries_by_partition<DeleteRecordsRequest::DeleteRecordsPartition>(request)) {
        response.topics.push_back({name, {}});
        for (auto const& [index, entries] : partitions) {
            LocalReplica local = find_local_replica(call, AclOperation::remove, name, index);
            if (local.error != Error::unknown_topic_or_partition &&
                local.error != Error::topic_authorization_failed && is_internal_topic_name(name))
                local.error = Error::invalid_topic_exception;
            response.topics.back().partitions.push_back({index, no_offset.value, local.error});
            if (local.error == Error::none)
                deletion.partitions.push_back({local.id, Offset{entries.back().offset}});
        }
    }
    auto const copy = [](DeleteRecordsPartitionResponse const& from, auto& to) {
        to.low_watermark = from.low_watermark.value;
    };
    ask_for_remaining_partitions(call, std::move(deletion), std::move(response), copy);
}

}  // namespace odradek::kafka::serving
