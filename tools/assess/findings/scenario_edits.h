// The edits with which `assess` and `explore` derive their scenarios from the user's.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/reader.h"
#include "model/scenario/scenario.h"

namespace odradek::cli {

// The variant that `wanted`, the value of --variant, selects. Throws a UserError unless it is one.
kafka::Scenario single_variant(std::vector<kafka::Scenario> variants, std::string const& wanted,
                               std::string_view command);

// The scenario as `odradek run --lenient-config` would read it from a file.
kafka::ReadResult read_as_saved(kafka::Scenario const& scenario);
// Changes can contradict each other.
bool is_valid_scenario(kafka::Scenario const& scenario);

// Adds it under an unused name, for topics that the scenario does not write to.
void add_assumed_producer(kafka::Scenario& scenario, kafka::ProducerWorkload producer,
                          sim::Duration start);

// `label` is "topic", "group", "workload" or another label of a metric.
using IsRemoved = std::function<bool(std::string const& label, std::string const& name)>;

// After topics and workloads were removed, removes the allowances, bounds, properties and link
// rules that name them. `has_topic` selects the allowances, and `is_removed` the labels.
void remove_dangling_references(kafka::Scenario& scenario,
                                std::function<bool(std::string const&)> const& has_topic,
                                IsRemoved const& is_removed);

// The remaining checks of a reduced scenario can lack a subject.
void allow_idle_checks(kafka::Scenario& reduced);

}  // namespace odradek::cli
