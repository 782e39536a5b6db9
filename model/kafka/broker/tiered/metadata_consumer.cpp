#include "model/kafka/broker/tiered/metadata_consumer.h"

#include <algorithm>
#include <utility>

#include "model/base/messages/list_offsets.h"
#include "model/base/words/tiered/remote_log.h"

namespace odradek::kafka::tiered {

void MetadataConsumer::rewind(std::int32_t partition)
{
    unassign(partition);
    cursors_[partition] = {};
    unknown_ends_.insert(partition);
    lookup_at_ = {};
    lookup_deadline_.reset();
}

void MetadataConsumer::unassign(std::int32_t partition)
{
    if (auto cursor = cursors_.extract(partition)) {
        calls_.forget(cursor.mapped().start_call);
        calls_.forget(cursor.mapped().end_call);
    }
    unknown_ends_.erase(partition);
}

Offset MetadataConsumer::position(std::int32_t partition) const
{
    auto const found = cursors_.find(partition);
    return found == cursors_.end() ? no_offset : found->second.position;
}

bool MetadataConsumer::caught_up(std::int32_t partition) const
{
    Cursor const& cursor = cursors_.at(partition);
    return !unknown_ends_.contains(partition) && cursor.position >= cursor.end;
}

std::vector<BatchRef> MetadataConsumer::poll(PollContext const& at, MetadataTopic const& topic)
{
    std::vector<BatchRef> batches;
    if (look_up_ends(at, topic))
        return batches;
    for (auto& [node, fetch] : fetches_)
        receive(at, fetch, batches);
    for (auto const& [partition, cursor] : cursors_)
        if (cursor.position == no_offset)
            list_offset(at, topic, partition, earliest_timestamp);
    send_fetches(at, topic);
    return batches;
}

void MetadataConsumer::list_offset(PollContext const& at, MetadataTopic const& topic,
                                   std::int32_t partition, std::int64_t timestamp)
{
    Cursor& cursor = cursors_.at(partition);
    Offset& offset = timestamp == latest_timestamp ? cursor.end : cursor.position;
    CallId& call = timestamp == latest_timestamp ? cursor.end_call : cursor.start_call;
    if (auto const reply = calls_.take(call)) {
        if (auto const* response = reply->as<ListOffsetsResponse>())
            offset = response->partitions[0].offset;
        if (offset == no_offset)
            cursor.retry_at = at.env.now + client_retry_backoff;
    }
    std::optional<NodeId> const leader = topic.leader(partition);
    if (offset != no_offset || call != no_call || !leader || !at.reached(cursor.retry_at))
        return;
    ListOffsetsRequest request;
    request.partitions.push_back({{topic.id, partition}, topic.leader_epoch(partition), timestamp});
    call = calls_.call(at, *leader, std::move(request));
}

bool MetadataConsumer::look_up_ends(PollContext const& at, MetadataTopic const& topic)
{
    constexpr Duration api_timeout{60'000'000'000};
    constexpr Duration retry_interval{300'000'000'000};  // A constant of ConsumerManager.
    if (unknown_ends_.empty() || !at.reached(lookup_at_))
        return false;
    if (!lookup_deadline_)
        lookup_deadline_ = at.env.now + api_timeout;
    bool complete = true;
    for (std::int32_t const partition : unknown_ends_) {
        list_offset(at, topic, partition, latest_timestamp);
        list_offset(at, topic, partition, earliest_timestamp);
        complete =
            complete && cursors_.at(partition).end != no_offset && position(partition) != no_offset;
    }
    if (complete) {
        unknown_ends_.clear();
        return false;
    }
    if (!at.reached(*lookup_deadline_))
        return true;
    at.out.note(words::RemoteLogProblem::no_end_offsets);
    for (std::int32_t const partition : unknown_ends_) {
        cursors_.at(partition).end = no_offset;
        calls_.forget(cursors_.at(partition).end_call);
    }
    lookup_deadline_.reset();
    lookup_at_ = at.env.now + retry_interval;
    return at.reached(lookup_at_);
}

// False if the next fetch should back off.
bool MetadataConsumer::advance(Cursor& cursor, FetchPartitionResponse const& part,
                               std::vector<BatchRef>& batches)
{
    if (part.error == Error::offset_out_of_range || part.diverging_epoch) {
        cursor.position = part.diverging_epoch
                              ? std::min(cursor.position, part.diverging_epoch->end_offset)
                              : no_offset;
        cursor.epoch = no_epoch;
    }
    for (BatchRef const& batch : part.batches) {
        if (batch->damaged)
            return false;
        batches.push_back(batch);
        cursor.position = batch->end_offset();
        cursor.epoch = batch->leader_epoch;
    }
    return part.error == Error::none && part.high_watermark >= cursor.position;
}

void MetadataConsumer::receive(PollContext const& at, Fetch& fetch, std::vector<BatchRef>& batches)
{
    auto const reply = calls_.take(fetch.call);
    if (!reply)
        return;
    auto const* const response = reply->as<FetchResponse>();
    std::size_t index = 0;
    for (auto const& [partition, offset] : fetch.offsets) {
        if (position(partition) == offset) {
            Cursor& cursor = cursors_.at(partition);
            if (response == nullptr || index >= response->partitions.size() ||
                !advance(cursor, response->partitions[index], batches))
                cursor.retry_at = at.env.now + client_retry_backoff;
        }
        ++index;
    }
    fetch.offsets.clear();
}

void MetadataConsumer::send_fetches(PollContext const& at, MetadataTopic const& topic)
{
    std::map<NodeId, FetchRequest> requests;
    for (auto const& [partition, cursor] : cursors_) {
        std::optional<NodeId> const leader = topic.leader(partition);
        if (!leader || cursor.position == no_offset || fetches_[*leader].call != no_call ||
            !at.reached(cursor.retry_at))
            continue;
        FetchPartition& requested = requests[*leader].partitions.emplace_back();
        requested.partition = {topic.id, partition};
        requested.current_leader_epoch = topic.leader_epoch(partition);
        requested.fetch_offset = cursor.position;
        requested.last_fetched_epoch = cursor.epoch;
        fetches_[*leader].offsets[partition] = cursor.position;
    }
    for (auto& [node, request] : requests)
        fetches_[node].call = calls_.call(at, node, std::move(request));
}

}  // namespace odradek::kafka::tiered
