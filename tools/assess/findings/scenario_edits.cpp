#include "tools/assess/findings/scenario_edits.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/protocol/internal_topics.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/properties/condition_parts.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/chosen_variants.h"

namespace odradek::cli {

kafka::Scenario single_variant(std::vector<kafka::Scenario> variants, std::string const& wanted,
                               std::string_view command)
{
    std::vector<std::size_t> const chosen = chosen_variants(variants, wanted);
    if (chosen.size() != 1)
        throw usage_error(
            fmt::format("the scenario has {} variants, but {} takes one", chosen.size(), command),
            "choose it, as in --variant " + shell_word(variants.front().variant));
    return std::move(variants[chosen.front()]);
}

kafka::ReadResult read_as_saved(kafka::Scenario const& scenario)
{
    return kafka::read_scenario(kafka::resolved_json(scenario), "generated scenario",
                                {.lenient_config = true});
}

bool is_valid_scenario(kafka::Scenario const& scenario)
{
    return !read_as_saved(scenario).has_errors();
}

void add_assumed_producer(kafka::Scenario& scenario, kafka::ProducerWorkload producer,
                          sim::Duration start)
{
    std::vector<kafka::Workload>& workloads = scenario.workloads;
    kafka::Workload workload{.name = "default-producer", .start = start, .is = std::move(producer)};
    while (std::ranges::contains(workloads, workload.name, &kafka::Workload::name))
        workload.name += "-2";
    workloads.push_back(std::move(workload));
    std::ranges::sort(workloads, {}, &kafka::Workload::name);
}

void remove_dangling_references(kafka::Scenario& scenario,
                                std::function<bool(std::string const&)> const& has_topic,
                                IsRemoved const& is_removed)
{
    auto const is_removed_workload = [&](std::string const& name) {
        return !name.empty() && name != "*" &&
               !std::ranges::contains(scenario.workloads, name, &kafka::Workload::name);
    };
    auto const is_removed_label = [&](auto const& label) {
        return is_removed(label.first, label.second);
    };
    kafka::Expect& expect = scenario.expect;
    for (auto* const entries : {&expect.allow, &expect.allow_causes})
        std::erase_if(*entries, [&](kafka::Allow const& allow) {
            return kafka::names_unknown_client(allow, scenario) ||
                   (!allow.topic.empty() && !kafka::is_system_topic(allow.topic) &&
                    !has_topic(allow.topic));
        });
    std::erase_if(expect.metrics, [&](kafka::MetricBound const& bound) {
        return is_removed_workload(bound.workload) ||
               std::ranges::any_of(bound.labels, is_removed_label);
    });
    kafka::remove_properties(expect, [&](kafka::Sometimes const& property) {
        return std::ranges::any_of(kafka::condition_labels(kafka::whole_condition(property)),
                                   is_removed_label);
    });
    for (kafka::LinkRule& link : scenario.network.links)
        for (kafka::Selector* const side : {&link.from, &link.to})
            std::erase_if(side->terms, [&](kafka::SelectorTerm const& term) {
                return term.kind == kafka::SelectorKind::client && is_removed_workload(term.name);
            });
    std::erase_if(scenario.network.links,
                  [](kafka::LinkRule const& link) { return link.from.empty() || link.to.empty(); });
}

void allow_idle_checks(kafka::Scenario& reduced)
{
    reduced.expect.allow.push_back(
        {.violation = "nothing-checked", .because = "the other topics and clients were removed"});
}

}  // namespace odradek::cli
