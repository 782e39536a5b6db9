// Simpler clusters: fewer servers, topics, partitions and clients. What is left speaks only of what
// is left.
#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include "model/analysis/shrink/simpler.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka::shrink {

namespace {

template <class Change>
void change_selectors(Scenario& scenario, Change const& change)
{
    for (Step& step : scenario.timeline) {
        change(step.action.target);
        for (Selector& side : step.action.between)
            change(side);
    }
    for (LinkRule& rule : scenario.network.links) {
        change(rule.from);
        change(rule.to);
    }
}

// Steps that were about somebody, and are about nobody now, are gone.
template <class Change>
void change_and_sweep(Scenario& scenario, Change const& change)
{
    std::vector<Step> const before = scenario.timeline;
    change_selectors(scenario, change);
    std::vector<Step> left;
    for (std::size_t i = 0; i < before.size(); ++i) {
        Action const& was = before[i].action;
        Action& is = scenario.timeline[i].action;
        bool const about_nobody = (!was.target.empty() && is.target.empty()) ||
                                  std::any_of(is.between.begin(), is.between.end(),
                                              [](Selector const& side) { return side.empty(); });
        if (!about_nobody)
            left.push_back(std::move(scenario.timeline[i]));
    }
    scenario.timeline = std::move(left);
    std::erase_if(scenario.network.links,
                  [](LinkRule const& rule) { return rule.from.empty() || rule.to.empty(); });
}

template <class IsGone>
void drop_replica_moves(Scenario& scenario, IsGone const& is_gone)
{
    std::erase_if(scenario.timeline, [&](Step const& step) {
        auto const* const move = std::get_if<MoveReplicaDetails>(&step.action.with);
        return move != nullptr && is_gone(*move);
    });
}

// -- Servers

// Numbers behind the one that is gone move up.
struct Renumber {
    std::int32_t gone;

    std::int32_t operator()(std::int32_t id) const { return id > gone ? id - 1 : id; }
    void operator()(std::vector<std::int32_t>& ids) const
    {
        std::erase(ids, gone);
        for (std::int32_t& id : ids)
            id = (*this)(id);
    }
    template <class Value>
    void operator()(std::map<std::int32_t, Value>& by_id) const
    {
        std::map<std::int32_t, Value> left;
        for (auto& [id, value] : by_id)
            if (id != gone)
                left.emplace((*this)(id), std::move(value));
        by_id = std::move(left);
    }
    void operator()(Selector& selector, std::vector<SelectorKind> const& kinds) const
    {
        std::erase_if(selector.terms, [&](SelectorTerm& term) {
            if (std::find(kinds.begin(), kinds.end(), term.kind) == kinds.end() || !term.first)
                return false;
            std::int32_t const last = term.last.value_or(*term.first);
            if (*term.first == gone && last == gone)
                return true;
            term.last = last >= gone ? last - 1 : last;
            term.first = (*this)(*term.first);
            return false;
        });
    }
};

Scenario without_broker(Scenario scenario, std::int32_t id)
{
    Renumber const renumber{id};
    std::int32_t const left = --scenario.cluster.brokers.count;
    renumber(scenario.cluster.broker_config);
    renumber(scenario.storage.brokers);
    renumber(scenario.cluster.brokers.spare);
    auto const is_its = [id](auto const& one) { return one.broker == id; };
    drop_replica_moves(scenario, is_its);
    std::erase_if(scenario.storage.directories, is_its);
    for (DirectoryDisk& disk : scenario.storage.directories)
        if (disk.broker)
            disk.broker = renumber(*disk.broker);
    for (Topic& topic : scenario.topics) {
        for (auto& [partition, replicas] : topic.assignment)
            renumber(replicas);
        topic.replication_factor = std::min(topic.replication_factor, left);
    }
    change_and_sweep(scenario, [&](Selector& selector) {
        renumber(selector, {SelectorKind::broker, SelectorKind::directory});
    });
    for (Step& step : scenario.timeline) {
        if (auto* reassign = std::get_if<ReassignDetails>(&step.action.with))
            for (ReassignDetails::Partition& one : reassign->partitions) {
                auto const place = std::find(one.replicas.begin(), one.replicas.end(), id);
                if (place != one.replicas.end() && !one.log_dirs.empty())
                    one.log_dirs.erase(one.log_dirs.begin() + (place - one.replicas.begin()));
                renumber(one.replicas);
            }
        if (auto* scaling = std::get_if<ScalingDetails>(&step.action.with))
            for (ReassignDetails::Partition& one : scaling->partitions)
                renumber(one.replicas);
        if (auto* move = std::get_if<MoveReplicaDetails>(&step.action.with); move && move->broker)
            move->broker = renumber(*move->broker);
        if (auto* config = std::get_if<ConfigDetails>(&step.action.with); config && config->broker)
            config->broker = renumber(*config->broker);
    }
    return scenario;
}

Scenario without_controller(Scenario scenario, std::int32_t index)
{
    Renumber const renumber{index};
    --scenario.cluster.controllers.count;
    renumber(scenario.cluster.controller_config);
    renumber(scenario.storage.controllers);
    change_and_sweep(scenario,
                     [&](Selector& selector) { renumber(selector, {SelectorKind::controller}); });
    return scenario;
}

// -- Topics

void change_topics(Workload& workload,
                   void (*change)(std::vector<std::string>&, std::string const&),
                   std::string const& name)
{
    if (auto* producer = std::get_if<ProducerWorkload>(&workload.is))
        change(producer->topics, name);
    else if (auto* reader = std::get_if<ReaderWorkload>(&workload.is))
        change(reader->topics, name);
    else if (auto* transform = std::get_if<TransformWorkload>(&workload.is)) {
        change(transform->topics, name);
        change(transform->to, name);
    }
}

bool has_nothing_to_do(Workload const& workload)
{
    if (workload.is_scripted)
        return false;
    if (auto const* producer = std::get_if<ProducerWorkload>(&workload.is))
        return producer->topics.empty();
    if (auto const* reader = std::get_if<ReaderWorkload>(&workload.is))
        return reader->topics.empty() && reader->topic_pattern.empty();
    auto const* transform = std::get_if<TransformWorkload>(&workload.is);
    return transform != nullptr && (transform->topics.empty() || transform->to.empty());
}

bool is_of_partition(SelectorTerm const& term)
{
    return term.kind == SelectorKind::leader || term.kind == SelectorKind::follower ||
           term.kind == SelectorKind::isr || term.kind == SelectorKind::preferred ||
           term.kind == SelectorKind::share_coordinator ||
           term.kind == SelectorKind::remote_metadata;
}

void sweep_clients(Scenario& scenario)
{
    std::erase_if(scenario.workloads, has_nothing_to_do);
    for (auto* const entries : {&scenario.expect.allow, &scenario.expect.allow_causes})
        std::erase_if(*entries,
                      [&](Allow const& entry) { return names_unknown_client(entry, scenario); });
    change_and_sweep(scenario, [&](Selector& selector) {
        std::erase_if(selector.terms, [&](SelectorTerm const& term) {
            return term.kind == SelectorKind::client && !term.name.empty() &&
                   std::none_of(scenario.workloads.begin(), scenario.workloads.end(),
                                [&](Workload const& one) {
                                    return one.name == term.name &&
                                           term.last.value_or(0) < one.count + one.later;
                                });
        });
    });
    std::erase_if(scenario.timeline, [&](Step const& step) {
        auto const* set = std::get_if<SetWorkloadDetails>(&step.action.with);
        auto const* call = std::get_if<CallDetails>(&step.action.with);
        std::string const named = set != nullptr    ? set->workload
                                  : call != nullptr ? call->consumer
                                                    : "";
        return !named.empty() && !std::ranges::contains(scenario.workloads, named, &Workload::name);
    });
}

// Who reassigned nothing but partitions that are gone is gone too: a step that names none draws.
template <class IsGone>
void drop_reassigned(Scenario& scenario, IsGone const& is_gone)
{
    drop_replica_moves(scenario, [&](MoveReplicaDetails const& move) {
        return move.partition && is_gone({move.topic, *move.partition, {}});
    });
    std::erase_if(scenario.timeline, [&](Step& step) {
        auto* const reassign = std::get_if<ReassignDetails>(&step.action.with);
        return reassign != nullptr && std::erase_if(reassign->partitions, is_gone) != 0 &&
               reassign->partitions.empty();
    });
}

Scenario without_topic(Scenario scenario, std::string const& name)
{
    std::erase_if(scenario.topics, [&](Topic const& topic) { return topic.name == name; });
    for (auto* const entries : {&scenario.expect.allow, &scenario.expect.allow_causes})
        std::erase_if(*entries, [&](Allow const& one) { return one.topic == name; });
    for (Workload& workload : scenario.workloads)
        change_topics(
            workload,
            [](std::vector<std::string>& topics, std::string const& gone) {
                std::erase(topics, gone);
            },
            name);
    change_and_sweep(scenario, [&](Selector& selector) {
        std::erase_if(selector.terms, [&](SelectorTerm const& term) {
            return is_of_partition(term) && term.name == name;
        });
    });
    drop_reassigned(scenario,
                    [&](ReassignDetails::Partition const& one) { return one.topic == name; });
    sweep_clients(scenario);
    return scenario;
}

// The first ones of a topic.
Scenario with_partitions(Scenario scenario, std::size_t which, std::int32_t count)
{
    Topic& topic = scenario.topics[which];
    topic.partitions = count;
    std::erase_if(topic.assignment, [&](auto const& one) { return one.first >= count; });
    drop_reassigned(scenario, [&](ReassignDetails::Partition const& one) {
        return one.topic == topic.name && one.partition >= count;
    });
    change_and_sweep(scenario, [&](Selector& selector) {
        std::erase_if(selector.terms, [&](SelectorTerm const& term) {
            return is_of_partition(term) && term.name == topic.name &&
                   term.last.value_or(0) >= count;
        });
    });
    return scenario;
}

// -- Clients

Scenario without_workload(Scenario scenario, std::size_t which)
{
    scenario.workloads.erase(scenario.workloads.begin() + static_cast<std::ptrdiff_t>(which));
    sweep_clients(scenario);
    return scenario;
}

}  // namespace

Scenario with_one_partition(Scenario const& scenario, Spot const& spot)
{
    Scenario simpler = scenario;
    for (Topic const& topic : scenario.topics)
        if (topic.name != spot.topic)
            simpler = without_topic(std::move(simpler), topic.name);
    for (Topic& topic : simpler.topics) {
        topic.partitions = 1;
        topic.replication_factor = static_cast<std::int32_t>(spot.replicas.size());
        topic.assignment = {{0, spot.replicas}};
    }
    drop_reassigned(simpler, [&](ReassignDetails::Partition const& one) {
        return one.topic != spot.topic || one.partition != spot.partition;
    });
    for (Step& step : simpler.timeline)
        if (auto* reassign = std::get_if<ReassignDetails>(&step.action.with))
            for (ReassignDetails::Partition& one : reassign->partitions)
                one.partition = 0;
    for (Step& step : simpler.timeline)
        if (auto* move = std::get_if<MoveReplicaDetails>(&step.action.with);
            move && move->partition)
            move->partition = 0;
    change_and_sweep(simpler, [&](Selector& selector) {
        std::erase_if(selector.terms, [&](SelectorTerm& term) {
            if (!is_of_partition(term))
                return false;
            bool const is_named = !term.first || (*term.first <= spot.partition &&
                                                  spot.partition <= term.last.value_or(0));
            term.first = term.last = 0;
            return !is_named;
        });
    });
    return simpler;
}

Simpler with_fewer_topics(Scenario const& scenario)
{
    Simpler all;
    if (scenario.topics.size() > 1)
        for (Topic const& topic : scenario.topics)
            all.push_back(without_topic(scenario, topic.name));
    for (std::size_t i = 0; i < scenario.topics.size(); ++i) {
        std::int32_t const partitions = scenario.topics[i].partitions;
        for (std::int32_t const count : {1, 2, partitions / 2})
            if (count > 0 && count < partitions)
                all.push_back(with_partitions(scenario, i, count));
    }
    return all;
}

Scenario without_idle_brokers(Scenario const& scenario)
{
    std::int32_t const first = scenario.cluster.brokers.first_id;
    Scenario only = scenario;
    for (std::int32_t id = first + scenario.cluster.brokers.count; id-- > first;) {
        bool const has_replica =
            std::any_of(only.topics.begin(), only.topics.end(), [&](Topic const& topic) {
                return topic.assignment.empty() ||
                       std::any_of(
                           topic.assignment.begin(), topic.assignment.end(), [&](auto const& one) {
                               return std::count(one.second.begin(), one.second.end(), id) != 0;
                           });
            });
        if (!has_replica)
            only = without_broker(std::move(only), id);
    }
    return only;
}

Simpler with_fewer_servers(Scenario const& scenario)
{
    Simpler all;
    ClusterSpec const& cluster = scenario.cluster;
    if (cluster.controllers.count > 1) {
        Scenario alone = scenario;
        while (alone.cluster.controllers.count > 1)
            alone = without_controller(std::move(alone), alone.cluster.controllers.count - 1);
        all.push_back(std::move(alone));
        for (std::int32_t i = cluster.controllers.count; i-- > 0;)
            all.push_back(without_controller(scenario, i));
    }
    std::int32_t const first = cluster.brokers.first_id;
    Scenario only = without_idle_brokers(scenario);
    if (only.cluster.brokers.count < cluster.brokers.count - 1)
        all.push_back(std::move(only));
    if (cluster.brokers.count > 1)
        for (std::int32_t id = first + cluster.brokers.count; id-- > first;)
            all.push_back(without_broker(scenario, id));
    return all;
}

Simpler with_fewer_clients(Scenario const& scenario)
{
    Simpler all;
    for (std::size_t i = 0; i < scenario.workloads.size(); ++i)
        all.push_back(without_workload(scenario, i));
    for (std::size_t i = 0; i < scenario.workloads.size(); ++i) {
        Workload const& workload = scenario.workloads[i];
        for (std::int32_t const count : {1, workload.count / 2})
            if (count > 0 && count < workload.count) {
                all.push_back(scenario);
                all.back().workloads[i].count = count;
                sweep_clients(all.back());
            }
        if (auto const* reader = std::get_if<ReaderWorkload>(&workload.is); reader && reader->share)
            for (std::ptrdiff_t rule = 0; rule < std::ssize(reader->share->rules); ++rule) {
                all.push_back(scenario);
                auto& rules = std::get<ReaderWorkload>(all.back().workloads[i].is).share->rules;
                rules.erase(rules.begin() + rule);
            }
        auto const* producer = std::get_if<ProducerWorkload>(&workload.is);
        if (producer == nullptr || !producer->rate)
            continue;
        constexpr sim::Duration second{1'000'000'000};
        for (std::int64_t const events : {10, 100, 1000}) {
            // One of these, and no more than there were.
            Rate const& is = *producer->rate;
            if (events * is.per.ns >= is.events * second.ns)
                break;
            all.push_back(scenario);
            std::get<ProducerWorkload>(all.back().workloads[i].is).rate =
                Rate{1, {second.ns / events}};
        }
    }
    return all;
}

Simpler with_roles(Scenario const& scenario)
{
    Simpler all;
    if (scenario.topics.size() != 1 || scenario.topics.front().partitions != 1)
        return all;
    auto const placed = [](Scenario simpler) {
        Topic& topic = simpler.topics.front();
        if (!topic.assignment.empty())
            topic.replication_factor =
                static_cast<std::int32_t>(topic.assignment.begin()->second.size());
        topic.assignment.clear();
        return simpler;
    };
    SelectorTerm leader;
    leader.kind = SelectorKind::leader;
    leader.name = scenario.topics.front().name;
    leader.first = leader.last = 0;
    auto const is_one_broker = [](Selector const& selector) {
        return selector.terms.size() == 1 && selector.terms.front().kind == SelectorKind::broker;
    };
    // The first fault of a broker is often about the leader, and a later one of the same broker is
    // not.
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
        Action const& action = scenario.timeline[i].action;
        if (is_one_broker(action.target)) {
            Scenario simpler = scenario;
            simpler.timeline[i].action.target.terms = {leader};
            all.push_back(placed(simpler));
            all.push_back(std::move(simpler));
        }
        for (std::size_t side = 0; side < action.between.size(); ++side)
            if (is_one_broker(action.between[side])) {
                Scenario simpler = scenario;
                simpler.timeline[i].action.between[side].terms = {leader};
                all.push_back(placed(simpler));
                all.push_back(std::move(simpler));
            }
    }
    if (!scenario.topics.front().assignment.empty())
        all.push_back(placed(scenario));
    return all;
}

}  // namespace odradek::kafka::shrink
