#include "tools/cli/commands/risk/doubts.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/one_line.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

bool names_rack(kafka::Selector const& selector)
{
    return std::any_of(
        selector.terms.begin(), selector.terms.end(),
        [](kafka::SelectorTerm const& term) { return term.kind == kafka::SelectorKind::rack; });
}

// The selector as JSON, with each rack replaced by the IDs of its processes.
std::string without_racks(kafka::Selector const& selector, kafka::ClusterSpec const& cluster)
{
    std::vector<std::string> terms;
    for (kafka::SelectorTerm const& term : selector.terms) {
        if (term.kind != kafka::SelectorKind::rack) {
            terms.push_back(to_string(term));
            continue;
        }
        std::string const sign = term.negated ? "!" : "";
        for (std::int32_t i = 0; i < cluster.brokers.count; ++i)
            if (std::int32_t const id = cluster.brokers.first_id + i;
                cluster.rack_of_broker(id) == term.name)
                terms.push_back(fmt::format("{}broker:{}", sign, id));
        for (std::int32_t i = 0; i < cluster.controllers.count; ++i)
            if (cluster.rack_of_controller(i) == term.name)
                terms.push_back(fmt::format("{}controller:{}", sign, i));
    }
    return fmt::format("[\"{}\"]", fmt::join(terms, "\",\""));
}

// A trial that places replicas without rack awareness, while the same nodes still fail together.
// Returns nothing if no fault targets a rack, because the trial would make no difference.
std::optional<Trial> regardless_of_racks(kafka::Scenario const& scenario)
{
    Trial trial;
    auto const spell_out = [&](kafka::Action const& action, std::string const& pointer) {
        if (names_rack(action.target))
            trial.sets.push_back(fmt::format("{}/target={}", pointer,
                                             without_racks(action.target, scenario.cluster)));
        for (std::size_t side = 0; side < action.between.size(); ++side)
            if (names_rack(action.between[side]))
                trial.sets.push_back(
                    fmt::format("{}/between/{}={}", pointer, side,
                                without_racks(action.between[side], scenario.cluster)));
    };
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i)
        spell_out(scenario.timeline[i].action, fmt::format("/timeline/{}", i));
    for (std::size_t i = 0; scenario.chaos && i < scenario.chaos->faults.size(); ++i)
        spell_out(scenario.chaos->faults[i].action, fmt::format("/chaos/faults/{}", i));
    if (trial.sets.empty())
        return {};
    trial.sets.emplace_back("/cluster/brokers/racks=[]");
    trial.sets.emplace_back("/cluster/controllers/racks=[]");
    return trial;
}

}  // namespace

Grid default_risk_grid(kafka::Scenario const& scenario)
{
    static std::vector<Knob> const usual{
        {"acks", {"all", "1"}},
        {"min.insync.replicas", {"1", "2"}},
        {"replicationFactor", {"2", "3"}},
        {"unclean.leader.election.enable", {"false", "true"}},
    };
    Grid grid = one_by_one(usual, scenario);
    grid.keys.emplace_back("racks");
    for (Trial& trial : grid.trials)
        trial.values.emplace_back();
    if (std::optional<Trial> trial = regardless_of_racks(scenario)) {
        trial->values.resize(grid.keys.size());
        trial->values.back() = "none";
        grid.trials.push_back(std::move(*trial));
    }
    return grid;
}

std::vector<std::string> risk_settings(kafka::Scenario const& scenario)
{
    if (std::ranges::none_of(scenario.workloads, [](kafka::Workload const& workload) {
            return std::holds_alternative<kafka::ProducerWorkload>(workload.is) ||
                   std::holds_alternative<kafka::TransformWorkload>(workload.is);
        }))
        throw usage_error(fmt::format("{}: the scenario has no producer, so no records can be lost",
                                      sim::one_line(scenario.name)),
                          "add a workload of type producer");
    auto const is_fault = [](kafka::Step const& step) {
        if (step.action.verb == kafka::Verb::move_replica)
            return false;
        return !step.action.target.empty() || !step.action.between.empty() ||
               step.action.verb == kafka::Verb::remote_store;
    };
    if (scenario.chaos || std::ranges::any_of(scenario.timeline, is_fault))
        return {};
    return {R"(/chaos={"profile":"moderate"})"};
}

}  // namespace odradek::cli
