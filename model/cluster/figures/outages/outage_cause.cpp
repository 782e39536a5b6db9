#include "model/cluster/figures/outages/outage_cause.h"

#include <algorithm>
#include <cstdint>

#include "model/scenario/verbs.h"

namespace odradek::kafka {

namespace {

// Restarts and catching up follow the end of a fault within this time.
constexpr sim::Duration aftermath{60'000'000'000};

enum class Relevance : std::uint8_t { none, indirect, ended, slows, stops };

bool names_broker(Selector const& selector, BrokerId broker, Roster const& roster)
{
    return std::any_of(selector.terms.begin(), selector.terms.end(), [&](SelectorTerm const& term) {
        switch (term.kind) {
        case SelectorKind::brokers:
            return true;
        case SelectorKind::controllers:
        case SelectorKind::controller: {  // A combined node is a broker, too.
            std::optional<NodeId> const node = roster.broker_node(broker);
            auto const number =
                node ? roster.number_of(Roster::Role::controller, *node) : std::nullopt;
            return number && (term.kind == SelectorKind::controllers || term.first == number);
        }
        case SelectorKind::broker:
        case SelectorKind::directory:
            return term.first == broker.value;
        default:
            return false;
        }
    });
}

bool names_client(SelectorTerm const& term)
{
    return term.kind == SelectorKind::client || term.kind == SelectorKind::clients;
}

bool names_quorum(Selector const& selector)
{
    return std::any_of(selector.terms.begin(), selector.terms.end(), [](SelectorTerm const& term) {
        return term.kind == SelectorKind::controller || term.kind == SelectorKind::controllers ||
               term.kind == SelectorKind::zookeeper || term.kind == SelectorKind::zookeepers;
    });
}

// Rates an admin action that changes metadata and has no target node.
Relevance relevance_of_request(Action const& action, std::string const& topic, sim::Duration age)
{
    bool applies = action.verb == Verb::reassign || action.verb == Verb::unregister_broker;
    if (auto const* const election = std::get_if<ElectLeadersDetails>(&action.with))
        applies = election->topic.empty() || election->topic == topic;
    if (auto const* const config = std::get_if<ConfigDetails>(&action.with))
        applies = (config->topic.empty() || config->topic == topic) && config->group.empty() &&
                  config->user.empty() && config->client_id.empty();
    if (!applies || (age > aftermath && action.verb != Verb::reassign))
        return Relevance::none;
    return age < shortest_stall ? Relevance::stops : Relevance::indirect;
}

// Rates a fault as if it were still active.
Relevance relevance_of_fault(Action const& action, Suspects const& suspects, Roster const& roster)
{
    auto const names_suspect = [&](Selector const& selector) {
        return std::any_of(suspects.brokers.begin(), suspects.brokers.end(),
                           [&](BrokerId broker) { return names_broker(selector, broker, roster); });
    };
    auto const is_on_path = [&](Selector const& side) {
        return names_suspect(side) || names_broker(side, suspects.leader, roster) ||
               (suspects.producer &&
                std::any_of(side.terms.begin(), side.terms.end(), names_client));
    };
    VerbRow const& row = verb_row(action.verb);
    bool const on_links =
        row.mechanism == Mechanism::links || action.verb == Verb::unreachable_address;
    auto const sides = std::count_if(action.between.begin(), action.between.end(), is_on_path);
    if (on_links ? sides >= 2 || is_on_path(action.target) : names_suspect(action.target)) {
        if (action.verb == Verb::heal || action.verb == Verb::resume || action.verb == Verb::clock)
            return Relevance::indirect;
        return row.has(VerbRow::slows) ? Relevance::slows : Relevance::stops;
    }
    // A broker that cannot reach the controllers is fenced.
    if (sides != 0 && std::any_of(action.between.begin(), action.between.end(), names_quorum))
        return Relevance::slows;
    // A request also waits behind those for other partitions on its connection.
    return suspects.producer || sides != 0 || names_quorum(action.target) ||
                   names_broker(action.target, suspects.leader, roster)
               ? Relevance::indirect
               : Relevance::none;
}

Relevance relevance_of(Deed const& step, Outage const& outage, std::string const& topic,
                       Roster const& roster)
{
    Action const& action = step.action;
    if (step.undone && outage.from - *step.undone > aftermath)
        return Relevance::none;
    if (action.verb == Verb::migrate || action.verb == Verb::add_broker ||
        action.verb == Verb::decommission)
        return Relevance::slows;
    if (action.target.empty() && action.between.empty())
        return relevance_of_request(action, topic, outage.from - step.at);
    Relevance const lasting = relevance_of_fault(action, outage.suspects, roster);
    if (step.undone && *step.undone <= outage.from)
        return std::min(lasting, Relevance::ended);
    return lasting == Relevance::slows && outage.from - step.at < shortest_stall ? Relevance::stops
                                                                                 : lasting;
}

}  // namespace

std::optional<std::size_t> cause_of_outage(Outage const& outage, std::string const& topic,
                                           std::vector<Deed> const& applied, Roster const& roster)
{
    auto const count_until = [&](sim::Instant time) {
        return static_cast<std::size_t>(
            std::partition_point(applied.begin(), applied.end(),
                                 [time](Deed const& step) { return step.at <= time; }) -
            applied.begin());
    };
    std::optional<std::size_t> cause;
    Relevance best = Relevance::none;
    auto const search = [&](std::size_t begin, std::size_t end) {
        for (std::size_t i = end; i-- > begin && best != Relevance::stops;)
            if (Relevance const relevance = relevance_of(applied[i], outage, topic, roster);
                relevance > best) {
                best = relevance;
                cause = i;
            }
    };
    std::size_t const earlier = count_until(outage.from);
    search(0, earlier);
    // A stall starts with its write, which may have been in flight when the fault struck.
    if (best < Relevance::slows && outage.length() >= shortest_stall)
        search(earlier, count_until(outage.from + shortest_stall));
    return cause;
}

}  // namespace odradek::kafka
