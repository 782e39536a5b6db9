#include "model/cluster/figures/outage_figures.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/observations/controller.h"
#include "model/base/observations/replicas.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/cluster/figures/outages/outage_cause.h"
#include "model/cluster/figures/outages/write_path.h"
#include "model/cluster/process.h"
#include "model/cluster/steps/script.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

namespace {

// Formats an action in the scenario's terms: "crash rack:az1".
std::string short_action_text(Action const& action)
{
    std::string text{to_string(action.verb)};
    if (!action.target.empty())
        text += " " + to_string(action.target);
    for (std::size_t i = 0; i < action.between.size(); ++i)
        text += (i == 0 ? " " : " | ") + to_string(action.between[i]);
    return text;
}

}  // namespace

std::optional<OutageFigures::Kind> OutageFigures::of_metric(std::string_view metric)
{
    if (metric == "partition.leaderless.time")
        return Kind::leaderless;
    if (metric == "partition.under-min-isr.time")
        return Kind::under_min_isr;
    if (metric == "partition.unwritable.time")
        return Kind::unwritable;
    if (metric == "partition.single-failure.time")
        return Kind::single_failure;
    return std::nullopt;
}

void OutageFigures::changed(sim::Instant now, TopicPartition id)
{
    changed_at_ = now;
    if (changed_.empty() || changed_.back() != id)
        changed_.push_back(id);
}

// Handles the observations that every batch causes. Returns false for any other.
bool OutageFigures::see_write(sim::Instant now, Observation const& fact)
{
    if (auto const* const appended = get_if<RecordsAppended>(&fact)) {
        if (appended->as_leader)
            partitions_[appended->partition].stalls.see(now, *appended);
    } else if (auto const* const advanced = get_if<HighWatermarkAdvanced>(&fact)) {
        if (!advanced->as_leader)
            return true;
        OfPartition& of = partitions_[advanced->partition];
        of.stalls.see(now, *advanced);
        // The partition may be writable again: the leader learns of a new min.insync.replicas only
        // after the controller has reported the change.
        if (of.lines[static_cast<std::size_t>(Kind::unwritable)].now)
            changed(now, advanced->partition);
    } else if (auto const* const sent = get_if<RecordsSent>(&fact)) {
        partitions_[sent->partition].stalls.see(now, *sent);
    } else if (auto const* const acknowledged = get_if<RecordsAcknowledged>(&fact)) {
        auto const throttled = throttled_until_.find(acknowledged->client);
        if (throttled == throttled_until_.end() || throttled->second < now)
            partitions_[acknowledged->partition].stalls.see(now, *acknowledged);
    } else {
        return false;
    }
    return true;
}

void OutageFigures::see(sim::Instant now, Observation const& fact)
{
    if (see_write(now, fact))
        return;
    if (auto const* const change = get_if<PartitionChanged>(&fact)) {
        OfPartition& of = partitions_[change->partition];
        of.leader = change->leader;
        of.replicas = change->replicas;
        of.isr = change->isr;
        changed(now, change->partition);
    } else if (auto const* const maximal = get_if<MaximalIsr>(&fact)) {
        partitions_[maximal->partition].stalls.see(now, *maximal);
        changed(now, maximal->partition);
    } else if (auto const* const leads = get_if<BecameLeader>(&fact)) {
        partitions_[leads->partition].stalls.see(now, *leads);
        changed(now, leads->partition);
    } else if (auto const* const recovered = get_if<LogRecovered>(&fact)) {
        partitions_[recovered->partition].stalls.see(now, *recovered);
    } else if (auto const* const follows = get_if<BecameFollower>(&fact)) {
        changed(now, follows->partition);
    } else if (auto const* const failed = get_if<RecordsFailed>(&fact)) {
        if (failed->partition.partition >= 0)
            partitions_[failed->partition].stalls.see(now, *failed);
    } else if (auto const* const error = get_if<ProduceError>(&fact)) {
        partitions_[error->partition].stalls.see(now, *error);
    } else if (auto const* const throttled = get_if<ClientThrottled>(&fact)) {
        sim::Instant& until = throttled_until_[throttled->client];
        if (until < now)
            partitions_.for_each(
                [&](TopicPartition, OfPartition& of) { of.stalls.excuse(throttled->client); });
        until = std::max(until, now + throttled->throttle_time + shortest_stall);
    } else if (auto const* const config = get_if<ConfigChanged>(&fact)) {
        constexpr std::string_view topic_prefix = "topic ";
        changed_at_ = now;
        if (config->resource.starts_with(topic_prefix))
            changed_topics_.insert(config->resource.substr(topic_prefix.size()));
        else
            disturbed(now);
    } else if (holds_alternative<LogDirectoryFailed>(fact) ||
               (expiry_ && (holds_alternative<BrokerFenced>(fact) ||
                            holds_alternative<BrokerRegistered>(fact)))) {
        disturbed(now);
    } else if (auto const* const deleted = get_if<TopicDeleted>(&fact)) {
        partitions_.for_each([&](TopicPartition id, OfPartition& of) {
            if (id.topic != deleted->topic)
                return;
            of.replicas.clear();
            of.stalls.end_all(now);
            for (Line& line : of.lines)
                line.now.reset();
        });
    }
}

void OutageFigures::look(Situation const& cluster, LinkFaults const& links)
{
    WritePath path(cluster, links, changed_at_);
    auto const is_away = [&](std::uint32_t client) {
        NodeId const node = cluster.roster.clients()[client];
        return cluster.engine.state(node) != sim::ProcessState::running ||
               cluster.engine.process(node).as<Producer>()->finished();
    };
    for (std::string const& name : changed_topics_)
        for (TopicId const topic : cluster.names.topic_ids(name))
            for (TopicPartition id{topic, 0}; partitions_.has(id); ++id.partition)
                changed_.push_back(id);
    changed_topics_.clear();
    if (std::exchange(all_changed_, false))
        partitions_.for_each([&](TopicPartition id, OfPartition& of) {
            of.stalls.drop_producers(changed_at_, is_away);
            reevaluate_partition(id, of, path);
        });
    else
        for (TopicPartition const id : changed_)
            reevaluate_partition(id, partitions_[id], path);
    changed_.clear();
}

void OutageFigures::reevaluate_partition(TopicPartition id, OfPartition& of, WritePath& path)
{
    if (of.replicas.empty())
        return;  // Not known yet, or deleted.
    Found const found = find(id, of, path);
    for (std::size_t kind = 0; kind < kinds; ++kind) {
        Line& line = of.lines[kind];
        if (!found.is[kind]) {
            line.was_healthy = true;
            if (line.now) {
                line.now->to = changed_at_;
                line.ended.push_back(*std::exchange(line.now, std::nullopt));
            }
        } else if (line.was_healthy && !line.now && changed_at_ < healed_at_) {
            line.now = Outage{changed_at_, {}, found.suspects};
        }
    }
}

OutageFigures::Found OutageFigures::find(TopicPartition id, OfPartition& of, WritePath& path)
{
    Found found;
    auto& [leaderless, under_min_isr, unwritable, single_failure] = found.is;
    Partition const* const leader = path.leading_replica(of.leader, id);
    if (leader != nullptr) {
        of.led_by = of.leader;
        of.min_isr = leader->min_isr();
        WritePath::Obstacles obstacles = path.obstacles(of.leader, *leader);
        found.suspects = std::move(obstacles.suspects);
        if (obstacles.expiry && (!expiry_ || *obstacles.expiry < *expiry_))
            expiry_ = obstacles.expiry;
    } else
        found.suspects = {of.leader, {of.led_by, of.leader}};
    leaderless = leader == nullptr;
    under_min_isr = static_cast<std::int32_t>(of.isr.size()) < of.min_isr;
    unwritable = !found.suspects.brokers.empty() || found.suspects.producer || under_min_isr;
    single_failure = (under_min_isr && of.isr.size() + 1 >= of.replicas.size()) ||
                     (leaderless && of.replicas.size() == 1);
    // The former leader takes writes until it or a follower learns of the election.
    if (Partition const* const former = leaderless ? path.leading_replica(of.led_by, id) : nullptr;
        former != nullptr && of.leader != no_broker && !under_min_isr) {
        Suspects const blockers = path.obstacles(of.led_by, *former).suspects;
        unwritable = !blockers.brokers.empty() || blockers.producer;
    }
    if (under_min_isr)
        for (BrokerId const broker : of.replicas)
            if (!contains(of.isr, broker))
                found.suspects.brokers.push_back(broker);
    return found;
}

std::vector<Outage> OutageFigures::outages_of(OfPartition const& of, Kind kind,
                                              sim::Instant now) const
{
    Line const& line = of.lines[static_cast<std::size_t>(kind)];
    std::vector<Outage> outages = line.ended;
    if (line.now)
        outages.push_back({line.now->from, now, line.now->suspects});
    if (kind != Kind::unwritable)
        return outages;
    std::vector<Outage> stalls = of.stalls.until(now);
    std::erase_if(stalls, [&](Outage const& stall) { return stall.from >= healed_at_; });
    return stalls.empty() ? std::move(outages) : combine_outages(outages, std::move(stalls));
}

void OutageFigures::for_each(sim::Instant now, Visit const& visit) const
{
    partitions_.for_each([&](TopicPartition id, OfPartition const& of) {
        for (Kind const kind : {Kind::leaderless, Kind::under_min_isr, Kind::unwritable})
            for (Outage const& outage : outages_of(of, kind, now))
                visit(id, kind, outage.from, outage.to);
    });
}

LatencyHistogram OutageFigures::times(Kind kind, Wanted const& wanted, sim::Instant since,
                                      sim::Instant now) const
{
    LatencyHistogram times;
    partitions_.for_each([&](TopicPartition id, OfPartition const& of) {
        std::vector<Outage> const outages = outages_of(of, kind, now);
        if (outages.empty() || !wanted(id))
            return;
        for (Outage const& outage : outages)
            if (outage.to > since)
                times.record(outage.length());
    });
    return times;
}

void OutageFigures::sum_up(Situation const& cluster, Script const& script,
                           std::vector<Deed> const& deeds, AvailabilityResult& result) const
{
    constexpr std::array of_kind{&OutageResult::leaderless, &OutageResult::under_min_isr,
                                 &OutageResult::unwritable};
    struct StepOutages {
        AvailabilityResult::OfFault is;
        std::map<std::uint32_t, sim::Instant> began;  // By applied action.
        TopicPartition last{};                        // The last partition counted.
    };
    std::map<std::uint32_t, StepOutages> steps;
    partitions_.for_each([&](TopicPartition id, OfPartition const& of) {
        OutageResult mine;
        auto const add = [&](std::size_t kind, Outage const& outage) {
            (mine.*of_kind[kind]).add(outage.length());
            (result.outages.*of_kind[kind]).add(outage.length());
            auto const deed = static_cast<std::uint32_t>(
                cause_of_outage(outage, cluster.names.topic(id.topic), deeds, cluster.roster)
                    .value_or(no_applied_action));
            StepOutages& step =
                steps[deed == no_applied_action ? no_applied_action : deeds[deed].step];
            (step.is.outages.*of_kind[kind]).add(outage.length());
            sim::Instant& began = step.began.emplace(deed, outage.from).first->second;
            began = std::min(began, outage.from);
            if (step.is.partitions == 0 || step.last != id)
                ++step.is.partitions;
            step.last = id;
        };
        for (std::size_t kind = 0; kind < of_kind.size(); ++kind)
            for (Outage const& outage : outages_of(of, static_cast<Kind>(kind), cluster.now()))
                add(kind, outage);
        if (mine.leaderless.count + mine.under_min_isr.count + mine.unwritable.count != 0)
            result.partitions.push_back({cluster.names.partition(id), mine});
    });
    result.without_leader = result.outages.leaderless.longest;
    for (auto& [number, step] : steps) {
        if (number != no_applied_action) {
            step.is.what = short_action_text(script.action(number));
            step.is.chaos = script.is_chaos(number);
        }
        step.is.times = step.began.size();
        step.is.first =
            std::min_element(step.began.begin(), step.began.end(),
                             [](auto const& a, auto const& b) { return a.second < b.second; })
                ->second;
        result.faults.push_back(std::move(step.is));
    }
    std::stable_sort(result.faults.begin(), result.faults.end(),
                     [](auto const& a, auto const& b) { return a.first < b.first; });
}

}  // namespace odradek::kafka
