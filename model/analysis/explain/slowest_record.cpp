#include "model/analysis/explain/slowest_record.h"

#include <algorithm>

#include "model/analysis/explain/each_fact.h"
#include "model/base/words/name.h"
#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "sim/engine/event.h"

namespace odradek::kafka::explain {

void SlowestRecordFinder::after_event(Cluster& cluster)
{
    // The wire does not show when an external producer created a record.
    if (cluster.scenario().external)
        return;
    sim::Happening const& last = cluster.last();
    if (last.to_process) {
        for (Observation const& observation : cluster.observations())
            observe(cluster, observation);
    } else if (cluster.scenario().cluster.has_machines()) {
        arrival_times_.resize(std::max<std::size_t>(arrival_times_.size(), last.event.seq + 1));
        arrival_times_[last.event.seq] = last.event.time;
    }
}

sim::Instant SlowestRecordFinder::arrival_time(sim::Event const& event) const
{
    std::uint64_t const cause = sim::cause_of(event);
    bool const was_queued = static_cast<sim::EventKind>(event.kind) == sim::EventKind::process &&
                            cause < arrival_times_.size() &&
                            arrival_times_[cause] != sim::Instant{};
    return was_queued ? arrival_times_[cause] : event.time;
}

void SlowestRecordFinder::observe(Cluster& cluster, Observation const& observation)
{
    auto const key_of = [](BatchRef const& batch) {
        return Batches::key_type{batch->client, batch->first_number};
    };
    if (auto const* const sent = get_if<RecordsSent>(&observation)) {
        WriteStages& stages = in_flight_[sent->partition][key_of(sent->batch)];
        stages.sent = stages.sent.value_or(cluster.now());
    } else if (auto const* const append = get_if<RecordsAppended>(&observation);
               append != nullptr && append->as_leader && append->batch->from_producer() &&
               !append->batch->control) {
        Batches& batches = in_flight_[append->partition];
        if (auto const found = batches.find(key_of(append->batch)); found != batches.end())
            found->second = {.sent = found->second.sent,
                             .arrived = arrival_time(cluster.last().event),
                             .written = cluster.now(),
                             .committed = {},
                             .leader = append->broker,
                             .offset = append->batch->base_offset};
    } else if (auto const* const commit = get_if<HighWatermarkAdvanced>(&observation);
               commit != nullptr && commit->as_leader) {
        for (auto& [key, stages] : in_flight_[commit->partition])
            if (!stages.committed && commit->from <= stages.offset && stages.offset < commit->to)
                stages.committed = cluster.now();
    } else if (auto const* const failed = get_if<RecordsFailed>(&observation)) {
        in_flight_[failed->partition].erase(key_of(failed->batch));
    } else if (auto const* const ack = get_if<RecordsAcknowledged>(&observation);
               ack != nullptr && ack->batch->synthetic()) {
        auto const entry = in_flight_[ack->partition].extract(key_of(ack->batch));
        on_acknowledged(cluster, *ack, entry ? entry.mapped() : WriteStages{});
    }
}

void SlowestRecordFinder::on_acknowledged(Cluster& cluster, RecordsAcknowledged const& acknowledged,
                                          WriteStages const& stages)
{
    Engine& engine = cluster.engine();
    sim::Happening const& last = engine.last();
    // The producer's own measurement, which the result reports too.
    LatencyHistogram const& all = engine.process(last.node).as<Producer>()->statistics().latency;
    sim::Duration const latency{static_cast<std::int64_t>(all.max_us()) * 1000};
    RecordId const record = acknowledged.batch->record(0);
    // One response can acknowledge several batches; the oldest record has waited longest.
    if (slowest_ && latency <= slowest_->latency &&
        (slowest_->event != last.event.seq || slowest_->record.number < record.number))
        return;
    Situation const now = cluster.situation();
    auto const* const workload =
        std::get_if<ProducerWorkload>(&now.workload(now.roster.plans()[acknowledged.client]).is);
    sim::Duration const in_batch =
        (engine.wall(engine.host_of(last.node)) - acknowledged.batch->base_timestamp) -
        (workload != nullptr ? workload->behind : sim::Duration{});
    slowest_ = {.name = cluster.names().record(record),
                .partition = cluster.names().partition(acknowledged.partition),
                .leader = stages.written ? words::name(stages.leader, engine.who()) : "the leader",
                .record = record,
                .event = last.event.seq,
                .acknowledged = cluster.now(),
                .latency = latency,
                .blocked = std::clamp(latency - in_batch, {}, latency),
                .stages = stages};
}

std::optional<SlowRecord> slowest_record(Cluster& cluster)
{
    SlowestRecordFinder finder;
    if (!cluster.scenario().external)
        for_each_event(cluster, [&] { finder.after_event(cluster); });
    return finder.slowest();
}

}  // namespace odradek::kafka::explain
