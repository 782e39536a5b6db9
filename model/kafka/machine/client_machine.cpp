#include "model/kafka/machine/client_machine.h"

#include <algorithm>

#include "model/base/messages/fetch.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/share_fetch.h"
#include "model/kafka/machine/batch_load.h"
#include "model/kafka/machine/costs.h"

namespace odradek::kafka {

using costs::Load;

namespace {

// The fixed heap allocation per message in bytes, the same as for a broker.
constexpr std::uint64_t allocated_by_message = 16'000;

void add(Load& load, RecordBatch const& batch)
{
    Load const more = load_of(batch);
    load.batches += more.batches;
    load.records += more.records;
    load.bytes += more.bytes;
}

Duration time_to_send(ProduceRequest const& request)
{
    Load load;
    for (ProducePartition const& partition : request.partitions)
        if (partition.batch)
            add(load, *partition.batch);
    return costs::send_batches.of(load);
}

template <class Response>
Duration time_to_unpack(Response const& response)
{
    Load load;
    std::int64_t decompression_ns = 0;
    for (auto const& partition : response.partitions)
        for (BatchRef const& batch : partition.batches) {
            add(load, *batch);
            decompression_ns += raw_bytes(*batch) * costs::cost_of(batch->codec).decompress / 1'000;
        }
    return costs::poll_records.of(load) + Duration{decompression_ns};
}

}  // namespace

ClientMachine::ClientMachine(MachineSpec const& machine, SocketConfig const& sockets,
                             std::uint64_t seed, Duration send)
    : processor_(machine, seed),
      send_buffer_(std::min<std::int64_t>(sockets.send_buffer_bytes, machine.sysctl.wmem_max)),
      receive_buffer_(
          std::min<std::int64_t>(sockets.receive_buffer_bytes, machine.sysctl.rmem_max)),
      send_(send)
{
}

Instant ClientMachine::takes(Instant now, sim::Arriving<Message> const& input)
{
    if (input.message == nullptr)
        return processor_.collector().resumes_at(now);
    use_.bytes_in += input.bytes;
    allocate(now, input.bytes);
    auto const unpack = [&](auto const& response) {
        return work(poll_, now, time_to_unpack(response)) +
               processor_.chunking_delay(input.bytes, receive_buffer_);
    };
    if (auto const* const fetched = get_if<FetchResponse>(input.message))
        return unpack(*fetched);
    if (auto const* const acquired = get_if<ShareFetchResponse>(input.message))
        return unpack(*acquired);
    if (holds_alternative<ProduceResponse>(*input.message))
        return work(sender_, now, costs::receive_response.of({}));
    return processor_.collector().resumes_at(now);
}

Instant ClientMachine::sends(Instant now, sim::Sending<Message> const& message)
{
    ++use_.requests;
    use_.bytes_out += message.bytes;
    if (auto const* const produce = get_if<ProduceRequest>(&message.message)) {
        allocate(now, message.bytes);
        prepare(now, *produce);
        return work(sender_, now, time_to_send(*produce)) +
               processor_.chunking_delay(message.bytes, send_buffer_);
    }
    if (holds_alternative<FetchRequest>(message.message) ||
        holds_alternative<ShareFetchRequest>(message.message))
        return work(poll_, now, costs::send_consumer_fetch.of({}));
    return processor_.collector().resumes_at(now);
}

void ClientMachine::prepare(Instant now, ProduceRequest const& request)
{
    std::int64_t records = 0;
    for (ProducePartition const& partition : request.partitions)
        records += partition.batch ? partition.batch->record_count : 0;
    if (send_ != Duration{} && records != 0)
        application_.occupy(0, now,
                            processor_.run_work(now, send_ * records, sender_.busy_at(now)));
}

Instant ClientMachine::work(Threads& thread, Instant arrival, Duration cost)
{
    Instant const begun = processor_.work_start_time(
        thread, 0, arrival,
        application_.busy_at(arrival) + sender_.busy_at(arrival) + poll_.busy_at(arrival));
    Instant const done = processor_.run_work(
        begun, cost, application_.busy_at(begun) + sender_.busy_at(begun) + poll_.busy_at(begun));
    thread.occupy(0, begun, done);
    return done;
}

void ClientMachine::allocate(Instant now, std::uint64_t bytes)
{
    Duration const pause = processor_.collector().allocate(
        now, static_cast<std::int64_t>(bytes + allocated_by_message));
    if (pause != Duration{})
        apply_pause(now, pause);
}

void ClientMachine::apply_pause(Instant from, Duration length)
{
    sender_.apply_pause(from, length);
    poll_.apply_pause(from, length);
}

void ClientMachine::begin_life(Instant now)
{
    processor_.restart(now);
    application_.reset(now);
    sender_.reset(now);
    poll_.reset(now);
}

MachineUse ClientMachine::use(Instant now) const
{
    MachineUse use = use_;
    use.threads = {{"sender", sender_.busy()}, {"poll()", poll_.busy()}};
    use.collections = processor_.collector().collections(now);
    use.paused = processor_.collector().paused(now);
    return use;
}

Duration time_of_send(Codec codec, std::int64_t record_bytes, std::int64_t batch_bytes)
{
    costs::CodecCost const codec_cost = costs::cost_of(codec);
    Load const load{.records = 1, .bytes = record_bytes};
    return Duration{costs::send_record.of(load).ns +
                    costs::send_record.batch * std::min(record_bytes, batch_bytes) /
                        std::max<std::int64_t>(batch_bytes, 1) +
                    codec_cost.compress_record + codec_cost.compress * record_bytes / 1'000};
}

}  // namespace odradek::kafka
