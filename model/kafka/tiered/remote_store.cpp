#include "model/kafka/tiered/remote_store.h"

#include <algorithm>
#include <utility>

#include "model/kafka/log/checkpoint.h"
#include "sim/wide.h"

namespace odradek::kafka::tiered {

namespace {

using Operation = RemoteStoreRequest::Operation;
using Status = RemoteStoreResponse::Status;

constexpr sim::Site store_latency("remote-store.latency");
constexpr sim::Site store_error("remote-store.error");
constexpr sim::Site store_late_error("remote-store.late-error");
constexpr Duration stall_check_interval{100'000'000};

RemoteOperation class_of(Operation operation)
{
    switch (operation) {
    case Operation::upload_part:
    case Operation::upload:
    case Operation::abort_upload:
        return RemoteOperation::copy;
    case Operation::read_segment:
        return RemoteOperation::fetch;
    case Operation::remove:
        return RemoteOperation::remove;
    default:
        return RemoteOperation::fetch_index;
    }
}

Duration transfer_time(std::uint64_t bytes, Bandwidth bandwidth)
{
    if (bandwidth.bits_per_second <= 0)
        return {};
    sim::Wide const ns = sim::Wide{bytes} * 8'000'000'000 / bandwidth.bits_per_second;
    return {static_cast<std::int64_t>(std::min<sim::Wide>(ns, INT64_MAX / 2))};
}

}  // namespace

std::uint32_t RemoteStore::add_fault(RemoteStoreDetails const& details, std::vector<NodeId> brokers,
                                     std::uint32_t step)
{
    faults_.emplace(++last_fault_, Fault{details, std::move(brokers), step});
    return last_fault_;
}

bool RemoteStore::heal(std::vector<NodeId> const& brokers, std::optional<std::uint32_t> step)
{
    std::size_t healed = 0;
    for (auto& [number, fault] : faults_)
        if (!step || *step == fault.step)
            healed += std::erase_if(fault.brokers, [&](NodeId node) {
                return brokers.empty() || std::ranges::contains(brokers, node);
            });
    std::erase_if(faults_, [](auto const& entry) { return entry.second.brokers.empty(); });
    return healed != 0;
}

RemoteStoreDetails RemoteStore::conditions_of(Call const& call) const
{
    RemoteStoreDetails all;
    all.is = settings_;
    for (auto const& [number, fault] : faults_) {
        RemoteStoreDetails const& details = fault.details;
        if (!std::ranges::contains(fault.brokers, call.id.client) ||
            (!details.operations.empty() &&
             !std::ranges::contains(details.operations, class_of(call.request.operation))))
            continue;
        all.outage = all.outage || details.outage;
        all.stall = all.stall || details.stall;
        all.retriable = all.retriable || details.retriable;
        if (details.is.latency)
            all.is.latency = details.is.latency;
        if (details.is.bandwidth)
            all.is.bandwidth = details.is.bandwidth;
        if (details.is.errors)
            all.is.errors = details.is.errors;
    }
    return all;
}

std::uint64_t RemoteStore::transfer_bytes(RemoteStoreRequest const& request) const
{
    auto const found = objects_.find(request.segment->id);
    if (found == objects_.end())
        return request.payload.bytes;
    SegmentObjects const& objects = *found->second;
    switch (request.operation) {
    case Operation::read_offset_index:
        return objects.offset_index_bytes();
    case Operation::read_time_index:
        return objects.time_index_bytes();
    case Operation::read_transaction_index:
        return objects.txn_index_bytes();
    case Operation::read_leader_epochs:
        return LeaderEpochCheckpoint(objects.epochs).size();
    case Operation::read_producer_snapshot:
        return ProducerSnapshot(objects.producers).size();
    default:
        return request.read_bytes;
    }
}

void RemoteStore::on_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    Call const call{request, get<RemoteStoreRequest>(message)};
    if (call.request.operation == Operation::abort_upload) {
        abort_upload(call.request.segment->id, out);
        return out.reply(request, RemoteStoreResponse{});
    }
    out.finish(request);
    RemoteStoreDetails const conditions = conditions_of(call);
    Instant end = env.now;
    // An upload counts as one operation, however many parts it has.
    if (call.request.operation != Operation::upload_part)
        end = end + std::max(Duration{}, env.chance->sample(store_latency, request.client.value,
                                                            conditions.is.latency->distribution()));
    if (!conditions.outage)
        end = end + transfer_time(transfer_bytes(call.request), *conditions.is.bandwidth);
    pending_.emplace(end, call);
    arm(env, out);
}

void RemoteStore::abort_upload(RemoteSegmentId id, Out& out)
{
    std::erase_if(pending_, [&](auto const& entry) {
        RemoteStoreRequest const& request = entry.second.request;
        if (request.segment->id != id || class_of(request.operation) != RemoteOperation::copy)
            return false;
        out.tell(entry.second.id, RemoteStoreResponse{Status::failed});
        return true;
    });
}

void RemoteStore::on_timer(Env const& env, Timer /*which*/, Out& out)
{
    while (!pending_.empty() && pending_.begin()->first <= env.now)
        complete(env, pending_.extract(pending_.begin()).mapped(), out);
    arm(env, out);
}

void RemoteStore::arm(Env const& env, Out& out) const
{
    if (!pending_.empty())
        out.arm(timer(TimerKind::remote_store), pending_.begin()->first - env.now);
}

void RemoteStore::complete(Env const& env, Call const& call, Out& out)
{
    RemoteStoreDetails const conditions = conditions_of(call);
    if (conditions.stall) {
        pending_.emplace(env.now + stall_check_interval, call);
        return;
    }
    Operation const operation = call.request.operation;
    sim::Ratio const errors{static_cast<std::uint64_t>(conditions.is.errors->ppb), 1'000'000'000};
    if (!conditions.outage && (operation == Operation::upload_part ||
                               !env.chance->happens(store_error, call.id.client.value, errors)))
        return out.tell(call.id, execute(call.request, out));
    // A write can take effect although its caller gets an error, as after a timeout.
    if (!conditions.outage && (operation == Operation::upload || operation == Operation::remove) &&
        env.chance->one_in(store_late_error, call.id.client.value, 2))
        execute(call.request, out);
    ++counters_.failures;
    out.tell(call.id,
             RemoteStoreResponse{conditions.retriable ? Status::retriable : Status::failed});
}

RemoteStoreResponse RemoteStore::execute(RemoteStoreRequest const& request, Out& out)
{
    using Step = RemoteSegmentChanged::Step;
    RemoteSegmentRef const& segment = request.segment;
    counters_.bytes_uploaded += request.payload.bytes;
    if (request.operation == Operation::upload) {
        ++counters_.uploads;
        SegmentObjectsRef const& objects = objects_[segment->id] = objects_of(request.payload);
        RemoteSegmentChanged stored{request.broker, segment->partition, Step::stored, segment};
        for (StoredBatch const& batch : objects->log.batches().one_by_one())
            stored.batches.push_back(batch.batch);
        out.observe(std::move(stored));
    } else if (request.operation == Operation::remove) {
        ++counters_.deletions;
        if (objects_.erase(segment->id) != 0)
            out.observe(
                RemoteSegmentChanged{request.broker, segment->partition, Step::removed, segment});
    } else if (request.operation != Operation::upload_part) {
        auto const found = objects_.find(segment->id);
        if (found == objects_.end())
            return {Status::not_found};
        std::uint64_t const bytes = transfer_bytes(request);
        ++counters_.reads;
        counters_.bytes_read += bytes;
        return {Status::ok, {found->second, bytes}};
    }
    return {};
}

}  // namespace odradek::kafka::tiered
