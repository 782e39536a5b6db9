#include "model/kafka/broker/tiered/metadata_producer.h"

#include <algorithm>
#include <utility>

#include "model/base/messages/produce.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/record/record_size.h"

namespace odradek::kafka::tiered {

void MetadataProducer::send(ServiceContext const& at, std::int32_t partition, MetadataRecord record,
                            WriteId write)
{
    constexpr Duration delivery_timeout{120'000'000'000};
    queues_[partition].records.push_back({std::move(record), write, at.env.now + delivery_timeout});
}

// KIP-360: a new epoch fences any copy of the batch that is still in flight.
void MetadataProducer::Queue::restart_sequence()
{
    ++epoch;
    sequence = 0;
    batch = {};
}

void MetadataProducer::Queue::finish(Offset base, std::vector<Outcome>& outcomes)
{
    std::int32_t const count = batch ? batch->record_count : 1;
    for (std::int32_t i = 0; i < count; ++i) {
        outcomes.push_back({records.front().write, base == no_offset ? no_offset : base + i});
        records.pop_front();
    }
    if (base != no_offset)
        sequence += count;
    else if (batch)
        restart_sequence();
    batch = {};
}

bool MetadataProducer::has_producer_id(PollContext const& at)
{
    if (auto const reply = calls_.take(id_call_)) {
        if (auto const* response = reply->as<InitProducerIdResponse>())
            id_ = response->producer_id;
        id_retry_at_ = at.env.now + client_retry_backoff;
    }
    if (id_ == no_producer && id_call_ == no_call && at.reached(id_retry_at_))
        id_call_ = calls_.call(at, at.env.self, InitProducerIdRequest{});
    return id_ != no_producer;
}

BatchRef MetadataProducer::make_batch(Queue const& queue) const
{
    constexpr std::size_t max_records = 200;  // About the default batch.size.
    std::vector<MetadataRecord> records;
    for (std::size_t i = 0; i < std::min(queue.records.size(), max_records); ++i)
        records.push_back(queue.records[i].record);
    BatchRef result;
    RecordBatch& batch = sim::own(result);
    batch.record_count = static_cast<std::int32_t>(records.size());
    batch.base_timestamp = batch.max_timestamp = records.back().time;
    batch.producer_id = id_;
    batch.producer_epoch = queue.epoch;
    batch.base_sequence = queue.sequence;
    batch.contents = sim::share<MetadataRecords>(std::move(records));
    batch.size_bytes = static_cast<std::uint32_t>(batch_header_bytes + batch.contents->size());
    return result;
}

void MetadataProducer::receive(PollContext const& at, Queue& queue, std::vector<Outcome>& outcomes)
{
    auto const reply = calls_.take(queue.call);
    if (!reply)
        return;
    auto const* const response = reply->as<ProduceResponse>();
    Error const error =
        response != nullptr ? response->partitions[0].error : Error::network_exception;
    if (error == Error::none)
        return queue.finish(response->partitions[0].base_offset, outcomes);
    queue.retry_at = at.env.now + client_retry_backoff;
    if (error == Error::out_of_order_sequence_number || error == Error::unknown_producer_id)
        queue.restart_sequence();
    else if (!is_retriable(error))
        queue.finish(no_offset, outcomes);
}

std::vector<MetadataProducer::Outcome> MetadataProducer::poll(PollContext const& at,
                                                              MetadataTopic const& topic)
{
    std::vector<Outcome> outcomes;
    bool const may_send = has_producer_id(at);
    for (auto& [partition, queue] : queues_) {
        receive(at, queue, outcomes);
        while (!queue.records.empty() && at.reached(queue.records.front().deadline)) {
            calls_.forget(queue.call);
            queue.finish(no_offset, outcomes);
        }
        if (queue.records.empty() || queue.call != no_call || !may_send ||
            !at.reached(queue.retry_at))
            continue;
        if (std::optional<NodeId> const leader = topic.leader(partition)) {
            if (!queue.batch)
                queue.batch = make_batch(queue);
            ProduceRequest request;
            request.partitions.push_back({{topic.id, partition}, queue.batch});
            queue.call = calls_.call(at, *leader, std::move(request));
        }
    }
    return outcomes;
}

}  // namespace odradek::kafka::tiered
