#include "model/cluster/delays/read_tracker.h"

#include <algorithm>
#include <span>

#include "model/client/share_consumer.h"
#include "model/cluster/process.h"
#include "model/kafka/log/log.h"
#include "model/scenario/conditions/needs.h"

namespace odradek::kafka::delays {
namespace {

using SetKind = ConsumerSet::Kind;

template <class Records>
auto first_from(Records& records, Offset offset)
{
    return records.empty() || records.back().offset < offset
               ? records.end()
               : std::ranges::lower_bound(records, offset, {}, &FollowedRecord::offset);
}

template <class Records>
auto offset_range(Records& records, Offset from, Offset to)
{
    return std::span(first_from(records, from), first_from(records, std::max(from, to)));
}

template <class Records>
void erase_range(Records& records, Offset from, Offset to)
{
    records.erase(first_from(records, from), first_from(records, std::max(from, to)));
}

}  // namespace

ReadTracker::ReadTracker(Situation const& cluster)
{
    std::map<std::pair<SetKind, std::string>, std::size_t> indexes;
    for (std::uint32_t client = 0; client < cluster.roster.plans().size(); ++client) {
        Process const& process = cluster.engine.process(node_of(client, cluster));
        Workload const& workload = workload_of(client, cluster);
        auto const* const reader = process.as<Reader>();
        auto const* const share = process.as<ShareConsumer>();
        bool const external = cluster.names.is_external(client);
        if (reader == nullptr && share == nullptr && !external)
            continue;
        std::string const group = group_id_of(workload);
        SetKind const kind = external           ? SetKind::external
                             : share != nullptr ? SetKind::share_group
                             : group.empty()    ? SetKind::reader
                                                : SetKind::group;
        std::string const name = external        ? workload.name
                                 : group.empty() ? cluster.names.client(client)
                                                 : group;
        auto const [entry, is_new] = indexes.try_emplace({kind, name}, consumers_.size());
        if (is_new)
            consumers_.push_back({{kind, group}});
        consumers_[entry->second].clients.push_back(client);
        ConsumerConfig const config = reader != nullptr  ? reader->config()
                                      : share != nullptr ? share->config()
                                                         : ConsumerConfig{};
        Member& member = members_[client] = {entry->second, shared(long_poll_wait(config))};
        member.processing = external
                                ? member.fetch
                                : shared(processing_wait(client, WaitKind::processing, cluster));
        // Below the resolution of the samples, a slow application cannot be told from a slow fetch.
        if (!external && !member.processing->limit.key.empty() && member.fetch->limit.key.empty())
            member.fetch = shared({WaitKind::fetch, "it waited for the next fetch and poll"});
    }
}

std::vector<std::size_t>& ReadTracker::lanes_of(TopicPartition id, Situation const& cluster)
{
    auto const [entry, is_new] = partitions_.try_emplace(id);
    for (std::size_t i = 0; is_new && i < consumers_.size(); ++i) {
        std::vector<std::uint32_t> const& clients = consumers_[i].clients;
        auto const subscriber = std::ranges::find_if(clients, [&](std::uint32_t client) {
            return reads(workload_of(client, cluster), id, cluster.names);
        });
        if (subscriber == clients.end())
            continue;
        entry->second.push_back(lanes_.size());
        lanes_.push_back({i, id, *subscriber});
        if (consumers_[i].kind == SetKind::reader)
            lanes_.back().owner = *subscriber;
    }
    return entry->second;
}

ConsumerSet ReadTracker::members_of(std::string const& group) const
{
    for (ConsumerSet const& consumers : consumers_)
        if (consumers.kind == SetKind::group && consumers.group == group)
            return consumers;
    return {SetKind::external, group};
}

// An external client subscribes by its first fetch.
ReadTracker::Lane* ReadTracker::lane_of(std::uint32_t client, TopicPartition id,
                                        Situation const& cluster)
{
    auto const member = members_.find(cluster.names.process_of(client));
    if (member == members_.end())
        return nullptr;
    std::vector<std::size_t>& lanes = lanes_of(id, cluster);
    for (std::size_t const index : lanes)
        if (lanes_[index].consumers == member->second.consumers)
            return &lanes_[index];
    lanes.push_back(lanes_.size());
    return &lanes_.emplace_back(Lane{member->second.consumers, id, member->first});
}

void ReadTracker::on_truncated(TopicPartition id, Offset end)
{
    if (auto const found = partitions_.find(id); found != partitions_.end())
        for (std::size_t const index : found->second)
            erase_range(lanes_[index].records, end, Offset{INT64_MAX});
}

void ReadTracker::add(std::span<FollowedRecord const> visible, Situation const& cluster)
{
    if (visible.empty() || consumers_.empty())
        return;
    on_truncated(visible.front().partition, visible.front().offset);
    for (std::size_t const index : lanes_of(visible.front().partition, cluster)) {
        if (lanes_[index].records.empty() || lanes_[index].records.back().holder)
            lanes_[index].next_inspection = {};
        for (FollowedRecord const& record : visible)
            lanes_[index].records.push_back({record});
        thin_out(lanes_[index].records);
        active_.insert(index);
    }
}

// The current time if that poll has not begun, and the start of the run if it is unknown.
static sim::Instant own_poll_start(std::uint32_t client, FollowedRecord const& record,
                                   Situation const& cluster)
{
    NodeId const node = node_of(client, cluster);
    Reader const* const reader = cluster.engine.process(node).as<Reader>();
    if (reader == nullptr || reader->group() == nullptr)
        return {};
    sim::Instant const clock =
        cluster.engine.clock(cluster.engine.host_of(node)).monotonic(cluster.now());
    return cluster.now() -
           (clock - std::min(clock, reader->work().poll_start(record.partition, record.offset)));
}

static void turn_processing_into_backlog(FollowedRecord& record, std::uint32_t client,
                                         Situation const& cluster)
{
    record.expand_stages();
    sim::Instant const until = record.charged_until;
    std::vector<FollowedRecord::Wait> const waits = record.waits;
    std::erase_if(record.waits,
                  [](auto const& wait) { return wait.reason->kind == WaitKind::processing; });
    for (FollowedRecord::Wait const& wait : waits)
        if (wait.reason->kind == WaitKind::processing) {
            record.charged_until = until - wait.time;
            record.charge(shared(backlog_wait(client, wait.reason->limit, cluster)), until);
        }
}

// A consumer that starts late was not waiting before that.
void ReadTracker::charge(Lane const& lane, VisibleRecord& record, Situation const& cluster) const
{
    sim::Instant const now = cluster.now();
    if (sim::Instant const started = consumers_[lane.consumers].started.value_or(now);
        record.charged_until < started) {
        record.start = record.charged_until = started;
        record.stages = {};
        record.waits.clear();
        record.predates_consumer = true;
    }
    if (!record.holder)
        return lane.log.charge(record, now, members_.at(lane.subscriber).fetch);
    std::uint32_t const client = record.holder->client;
    WaitLog const& log = lane.holder_logs.at(client);
    // The log has the reasons of the member's first record. This one may have been behind it, or
    // in a poll that was abandoned.
    if (sim::Instant const start = own_poll_start(client, record, cluster);
        start > record.charged_until + sample_interval) {
        log.charge(record, start, members_.at(client).processing);
        turn_processing_into_backlog(record, client, cluster);
    }
    log.charge(record, now, members_.at(client).processing);
}

void ReadTracker::deliver(Lane& lane, std::uint32_t client, Offset from, Offset to,
                          Situation const& cluster)
{
    Holder const holder{cluster.names.process_of(client),
                        cluster.engine.incarnation(node_of(client, cluster))};
    // A reader can start and fetch between two samples.
    if (auto& started = consumers_[lane.consumers].started; !started)
        started = std::clamp(sim::Instant{} + workload_of(client, cluster).start,
                             cluster.now() - sample_interval, cluster.now());
    lane.owner = holder.client;
    lane.holder_logs[holder.client];
    lane.next_inspection = {};
    for (VisibleRecord& record : offset_range(lane.records, from, to)) {
        charge(lane, record, cluster);
        record.holder = holder;
    }
}

void ReadTracker::complete(Lane& lane, std::uint32_t client, Offset from, Offset to,
                           Situation const& cluster, DelayTotals& totals)
{
    // Most calls are for a record between two that are followed.
    if (lane.records.empty() || std::max(from, to) <= lane.records.front().offset)
        return;
    for (VisibleRecord& record : offset_range(lane.records, from, to))
        if (record.holder) {
            charge(lane, record, cluster);
            totals.add(ClientRole::consumer, client, record, Ending::completed, cluster);
        }
    // Only a share group finishes records out of order.
    erase_range(lane.records,
                consumers_[lane.consumers].kind == SetKind::share_group ? from : no_offset, to);
}

void ReadTracker::on_consumed(RecordsConsumed const& consumed, Situation const& cluster,
                              DelayTotals& totals)
{
    Lane* const lane = lane_of(consumed.client, consumed.partition, cluster);
    if (lane == nullptr)
        return;
    lane->read_committed = consumed.read_committed;
    for (BatchRef const& batch : consumed.batches)
        deliver(*lane, consumed.client, std::max(consumed.from, batch->base_offset),
                std::min(consumed.to, batch->end_offset()), cluster);
    if (consumers_[lane->consumers].kind != SetKind::group)
        complete(*lane, consumed.client, consumed.from, consumed.to, cluster, totals);
}

void ReadTracker::on_share_change(SharePartitionChanged const& change, Situation const& cluster)
{
    for (std::size_t const index : lanes_of(change.partition, cluster)) {
        Lane& lane = lanes_[index];
        if (consumers_[lane.consumers].kind != SetKind::share_group ||
            consumers_[lane.consumers].group != change.group)
            continue;
        erase_range(lane.records, no_offset, change.start_offset);
        auto const release = [&](Offset from, Offset to) {
            for (VisibleRecord& record : offset_range(lane.records, from, to)) {
                charge(lane, record, cluster);
                record.holder.reset();
                lane.next_inspection = {};
            }
        };
        if (change.change == ShareChange::loaded)
            release(no_offset, Offset{INT64_MAX});
        for (ShareStateBatch const& range : change.ranges)
            if (range.state == RecordState::available && change.change != ShareChange::writing)
                release(range.first, range.last + 1);
            else if (range.state == RecordState::archived)
                erase_range(lane.records, range.first, range.last + 1);
    }
}

void ReadTracker::observe(Observation const& observation, Situation const& cluster,
                          DelayTotals& totals)
{
    using Share = ShareConsumerEvent;
    if (auto const* const consumed = get_if<RecordsConsumed>(&observation)) {
        on_consumed(*consumed, cluster, totals);
    } else if (auto const* const processed = get_if<RecordsProcessed>(&observation)) {
        if (Lane* const lane = lane_of(processed->client, processed->partition, cluster))
            complete(*lane, processed->client, processed->from, processed->to, cluster, totals);
    } else if (auto const* const assigned = get_if<PartitionsAssigned>(&observation);
               assigned != nullptr && !cluster.names.is_external(assigned->client)) {
        for (TopicPartition const id : assigned->owned)
            if (Lane* const lane = lane_of(assigned->client, id, cluster))
                lane->owner = assigned->client;
    } else if (auto const* const change = get_if<SharePartitionChanged>(&observation)) {
        on_share_change(*change, cluster);
    } else if (auto const* const event = get_if<Share>(&observation);
               event != nullptr && event->first != no_offset &&
               !cluster.names.is_external(event->client)) {
        Lane& lane = *lane_of(event->client, event->partition, cluster);
        if (event->kind == Share::Kind::delivered)
            deliver(lane, event->client, event->first, event->last + 1, cluster);
        else if (event->kind == Share::Kind::acknowledged &&
                 (event->type == Share::Type::accept || event->type == Share::Type::reject))
            complete(lane, event->client, event->first, event->last + 1, cluster, totals);
    }
}

// Records that were deleted, aborted or passed over are not late. The account of records has them.
void ReadTracker::drop_skipped(Lane& lane, Inspector const& inspector) const
{
    Situation const& cluster = inspector.cluster();
    Log const* const log = inspector.leader_log(lane.partition);
    auto const* const reader =
        lane.owner && inspector.is_consuming(*lane.owner)
            ? cluster.engine.process(node_of(*lane.owner, cluster)).as<Reader>()
            : nullptr;
    Offset const position =
        reader != nullptr ? reader->position(lane.partition).value_or(no_offset) : no_offset;
    auto const end =
        first_from(lane.records, std::max(position, log != nullptr ? log->start() : no_offset));
    lane.records.erase(std::remove_if(lane.records.begin(), end,
                                      [&](VisibleRecord const& record) {
                                          return !record.holder ||
                                                 (reader != nullptr &&
                                                  reader->work().given().empty() &&
                                                  !reader->work().handed_over());
                                      }),
                       end);
}

Reason ReadTracker::wait_of(Lane const& lane, VisibleRecord const& record,
                            Inspector const& inspector) const
{
    Situation const& cluster = inspector.cluster();
    Consumers const& consumers = consumers_[lane.consumers];
    if (consumers.kind == SetKind::external)
        return inspector.external_read_wait(lane.owner.value_or(lane.subscriber), lane.partition,
                                            record.offset, lane.read_committed);
    if (auto const& holder = record.holder) {
        if (cluster.engine.incarnation(node_of(holder->client, cluster)) == holder->incarnation &&
            inspector.is_processing(holder->client))
            return processing_wait(holder->client, WaitKind::processing, cluster);
        if (consumers.kind == SetKind::share_group)
            return inspector.lock_wait(consumers.group, lane.partition);
    }
    return inspector.read_wait(consumers, lane.owner, lane.partition, record.offset);
}

// The first waiting record, and the first that each member holds, represent those behind them.
void ReadTracker::sample_lane(Lane& lane, Sample const& sample, Inspector const& inspector)
{
    constexpr sim::Duration longest_startup{12'000'000'000};  // Two heartbeats of KIP-848.
    bool const is_starting =
        !lane.owner && sample.from < *consumers_[lane.consumers].started + longest_startup;
    sim::Instant oldest = sample.to;
    sim::Instant youngest = *consumers_[lane.consumers].started;
    std::vector<std::optional<std::uint32_t>> inspected;
    for (VisibleRecord const& record : lane.records) {
        oldest = std::min(oldest, record.charged_until);
        auto const client = record.holder ? std::optional(record.holder->client) : std::nullopt;
        if (std::ranges::count(inspected, client) != 0)
            continue;
        youngest = std::max(youngest, record.charged_until);
        if (!sample.finds_stalled(record.charged_until))
            continue;
        inspected.push_back(client);
        Reason reason = wait_of(lane, record, inspector);
        if (is_starting && reason.kind == WaitKind::rebalance)
            reason.kind = WaitKind::startup;
        (client ? lane.holder_logs[*client] : lane.log).add(sample, std::move(reason));
    }
    lane.next_inspection = sample.next_inspection(youngest);
    lane.log.forget_before(oldest);
    for (auto& [client, log] : lane.holder_logs)
        log.forget_before(oldest);
}

void ReadTracker::sample(Sample const& sample, Inspector const& inspector)
{
    Situation const& cluster = inspector.cluster();
    for (Consumers& consumers : consumers_)
        if (!consumers.started && std::ranges::any_of(consumers.clients, [&](std::uint32_t client) {
                return cluster.engine.incarnation(node_of(client, cluster)) != 0;
            }))
            consumers.started = sample.from;
    std::erase_if(active_, [&](std::size_t index) {
        Lane& lane = lanes_[index];
        if (sample.to < lane.next_inspection) {
            lane.log.extend(sample);
            for (auto& [client, log] : lane.holder_logs)
                log.extend(sample);
        } else if (!lane.records.empty() && consumers_[lane.consumers].started) {
            drop_skipped(lane, inspector);
            sample_lane(lane, sample, inspector);
        }
        return lane.records.empty();
    });
}

void ReadTracker::add_pending(Inspector const& inspector, DelayTotals& totals) const
{
    Situation const& cluster = inspector.cluster();
    for (Lane const& lane : lanes_) {
        Consumers const& consumers = consumers_[lane.consumers];
        if (lane.records.empty() || consumers.kind == SetKind::external ||
            !inspector.exists(lane.partition) ||
            std::ranges::none_of(consumers.clients, [&](std::uint32_t client) {
                return inspector.is_consuming(client) &&
                       reads(workload_of(client, cluster), lane.partition, cluster.names);
            }))
            continue;
        VisibleRecord record = lane.records.front();
        charge(lane, record, cluster);
        if (record.total() >= notable_delay)
            totals.add(ClientRole::consumer, lane.owner.value_or(lane.subscriber), record,
                       Ending::pending, cluster);
    }
}

}  // namespace odradek::kafka::delays
