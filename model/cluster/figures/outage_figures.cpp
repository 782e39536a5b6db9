#include "model/cluster/figures/outage_figures.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/process.h"
#include "model/cluster/steps/script.h"
#include "model/list_of_brokers.h"
#include "model/observations/controller.h"
#include "model/observations/replicas.h"

namespace odradek::kafka {

namespace {

bool names_broker(Selector const& selector, BrokerId broker, Roster const& roster)
{
    return std::any_of(selector.terms.begin(), selector.terms.end(), [&](SelectorTerm const& term) {
        switch (term.kind) {
        case SelectorKind::brokers:
            return true;
        case SelectorKind::controllers: {  // One of them may be this broker.
            std::optional<NodeId> const node = roster.broker_node(broker);
            return node && roster.number_of(Roster::Role::controller, *node).has_value();
        }
        case SelectorKind::broker:
        case SelectorKind::directory:
            return term.first == broker.value;
        default:
            return false;
        }
    });
}

// The last that was done to one of them.
std::optional<std::size_t> last_done_to(std::vector<BrokerId> const& brokers,
                                        std::vector<Deed> const& deeds, Roster const& roster)
{
    auto const is_meant = [&](Selector const& selector) {
        return std::any_of(brokers.begin(), brokers.end(),
                           [&](BrokerId broker) { return names_broker(selector, broker, roster); });
    };
    for (std::size_t i = deeds.size(); i-- > 0;) {
        Action const& action = deeds[i].action;
        if (is_meant(action.target) ||
            std::any_of(action.between.begin(), action.between.end(), is_meant))
            return i;
    }
    return std::nullopt;
}

// As the scenario says it: "crash rack:az1".
std::string in_short(Action const& action)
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
    return std::nullopt;
}

void OutageFigures::see(sim::Instant now, Observation const& fact)
{
    auto const changed = [&](TopicPartition partition) {
        changed_at_ = now;
        if (changed_.empty() || changed_.back() != partition)
            changed_.push_back(partition);
    };
    if (auto const* const change = get_if<PartitionChanged>(&fact)) {
        OfPartition& of = partitions_[change->partition];
        of.leader = change->leader;
        of.replicas = change->replicas;
        of.isr = change->isr;
        changed(change->partition);
    } else if (auto const* const maximal = get_if<MaximalIsr>(&fact))
        changed(maximal->partition);
    else if (auto const* const leads = get_if<BecameLeader>(&fact))
        changed(leads->partition);
    else if (auto const* const follows = get_if<BecameFollower>(&fact))
        changed(follows->partition);
    else if (auto const* const advanced = get_if<HighWatermarkAdvanced>(&fact)) {
        // It takes writes again: it has heard of another min.insync.replicas, which the controller
        // had stated before.
        constexpr auto unwritable = static_cast<std::size_t>(Kind::unwritable);
        if (advanced->as_leader && partitions_[advanced->partition].lines[unwritable].now)
            changed(advanced->partition);
    } else if (holds_alternative<LogDirectoryFailed>(fact) ||
               holds_alternative<ConfigChanged>(fact))
        disturbed(now);
    else if (auto const* const deleted = get_if<TopicDeleted>(&fact))
        partitions_.for_each([&](TopicPartition id, OfPartition& of) {
            if (id.topic != deleted->topic)
                return;
            of.replicas.clear();
            for (Line& line : of.lines)
                line.now.reset();
        });
}

void OutageFigures::look(Situation const& cluster, std::vector<Deed> const& deeds)
{
    if (std::exchange(all_changed_, false))
        partitions_.for_each(
            [&](TopicPartition id, OfPartition& of) { look_at(id, of, cluster, deeds); });
    else
        for (TopicPartition const id : changed_)
            look_at(id, partitions_[id], cluster, deeds);
    changed_.clear();
}

void OutageFigures::look_at(TopicPartition id, OfPartition& of, Situation const& cluster,
                            std::vector<Deed> const& deeds)
{
    if (of.replicas.empty())
        return;  // Not known yet, or deleted.
    Found const found = find(id, of, cluster);
    std::optional<std::uint32_t> deed;
    for (std::size_t kind = 0; kind < kinds; ++kind) {
        Line& line = of.lines[kind];
        if (!found.is[kind]) {
            line.was_well = true;
            if (line.now) {
                line.now->took = changed_at_ - line.now->from;
                line.ended.push_back(*line.now);
                line.now.reset();
            }
        } else if (line.was_well && !line.now && !healed_) {
            if (!deed) {
                std::optional<std::size_t> const at =
                    last_done_to(found.missed, deeds, cluster.roster);
                deed = at ? static_cast<std::uint32_t>(*at) : no_deed;
            }
            line.now = Outage{changed_at_, {}, *deed};
        }
    }
}

OutageFigures::Found OutageFigures::find(TopicPartition id, OfPartition& of,
                                         Situation const& cluster)
{
    Engine const& engine = cluster.engine;
    // Of a broker that runs.
    auto const replica_of = [&](BrokerId broker) -> Partition const* {
        std::optional<NodeId> const node = cluster.roster.broker_node(broker);
        return node && engine.state(*node) == sim::ProcessState::running
                   ? cluster.replica(broker, id)
                   : nullptr;
    };
    auto const reaches = [&](BrokerId from, BrokerId to) {
        return !engine.network().is_blocked(engine.host_of(*cluster.roster.broker_node(from)),
                                            engine.host_of(*cluster.roster.broker_node(to)));
    };
    auto const follows = [&](BrokerId broker) {
        Partition const* const replica = replica_of(broker);
        return replica != nullptr && replica->follower_role() != nullptr &&
               replica->leader() == of.leader && reaches(broker, of.leader) &&
               reaches(of.leader, broker);
    };
    Found found;
    auto& [leaderless, under_min_isr, unwritable] = found.is;
    Partition const* const leader = replica_of(of.leader);
    LeaderRole const* const role = leader != nullptr ? leader->leader_role() : nullptr;
    if (role != nullptr) {
        of.led_by = of.leader;
        of.min_isr = leader->min_isr();
        auto const look_at_all = [&](std::vector<BrokerId> const& members) {
            for (BrokerId const member : members)
                if (member != of.leader && !follows(member))
                    found.missed.push_back(member);
        };
        if (role->pending)
            look_at_all(role->maximal_isr());
        else
            look_at_all(role->isr);
    } else
        found.missed = {of.led_by, of.leader};
    leaderless = role == nullptr;
    under_min_isr = static_cast<std::int32_t>(of.isr.size()) < of.min_isr;
    unwritable = !found.missed.empty() || under_min_isr;
    if (under_min_isr)
        for (BrokerId const broker : of.replicas)
            if (!contains(of.isr, broker))
                found.missed.push_back(broker);
    return found;
}

void OutageFigures::for_each(sim::Instant now, Visit const& visit) const
{
    partitions_.for_each([&](TopicPartition id, OfPartition const& of) {
        for (std::size_t kind = 0; kind < kinds; ++kind) {
            for (Outage const& outage : of.lines[kind].ended)
                visit(id, static_cast<Kind>(kind), outage.from, outage.from + outage.took);
            if (std::optional<Outage> const& outage = of.lines[kind].now)
                visit(id, static_cast<Kind>(kind), outage->from, now);
        }
    });
}

LatencyHistogram OutageFigures::times(Kind kind, Wanted const& wanted,
                                      std::optional<sim::Instant> now) const
{
    LatencyHistogram times;
    partitions_.for_each([&](TopicPartition id, OfPartition const& of) {
        Line const& line = of.lines[static_cast<std::size_t>(kind)];
        if ((line.ended.empty() && !line.now) || !wanted(id))
            return;
        for (Outage const& outage : line.ended)
            times.record(outage.took);
        if (now && line.now)
            times.record(*now - line.now->from);
    });
    return times;
}

void OutageFigures::sum_up(Situation const& cluster, Script const& script,
                           std::vector<Deed> const& deeds, AvailabilityResult& result) const
{
    constexpr std::array<OutageResult::Spells OutageResult::*, kinds> of_kind{
        &OutageResult::leaderless, &OutageResult::under_min_isr, &OutageResult::unwritable};
    struct OfStep {
        AvailabilityResult::OfFault is;
        std::map<std::uint32_t, sim::Instant> began;  // By deed.
        TopicPartition last{};                        // That was counted.
    };
    std::map<std::uint32_t, OfStep> steps;
    partitions_.for_each([&](TopicPartition id, OfPartition const& of) {
        OutageResult mine;
        auto const add = [&](std::size_t kind, Outage const& outage) {
            (mine.*of_kind[kind]).add(outage.took);
            (result.outages.*of_kind[kind]).add(outage.took);
            OfStep& step = steps[outage.deed == no_deed ? no_deed : deeds[outage.deed].step];
            (step.is.outages.*of_kind[kind]).add(outage.took);
            sim::Instant& began = step.began.emplace(outage.deed, outage.from).first->second;
            began = std::min(began, outage.from);
            if (step.is.partitions == 0 || step.last != id)
                ++step.is.partitions;
            step.last = id;
        };
        for (std::size_t kind = 0; kind < kinds; ++kind) {
            Line const& line = of.lines[kind];
            for (Outage const& outage : line.ended)
                add(kind, outage);
            if (line.now)
                add(kind, {line.now->from, cluster.now() - line.now->from, line.now->deed});
        }
        if (mine.leaderless.count + mine.under_min_isr.count + mine.unwritable.count != 0)
            result.partitions.push_back({cluster.names.partition(id), mine});
    });
    result.without_leader = result.outages.leaderless.longest;
    for (auto& [number, step] : steps) {
        if (number != no_deed) {
            step.is.what = in_short(script.action(number));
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
