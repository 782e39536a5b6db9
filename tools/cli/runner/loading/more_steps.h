// What is not in a scenario, for a run of it that is under way: steps (what if this happened now?)
// and conditions (when does that become so?).
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/scenario.h"
#include "sim/time.h"

namespace odradek::cli {

// The scenario with more steps at the end of its timeline, for Cluster::lengthen_timeline().
// `given` is JSON: a step, an array of them, or an object with a timeline; or the name of a file
// that holds this. A step without a trigger begins at `now`. UserError (65) for what is wrong with
// them; `option` is for the message. Warnings about the new steps are appended to `warnings`.
std::shared_ptr<kafka::Scenario const>
with_more_steps(kafka::Scenario const& scenario, std::string const& given, sim::Instant now,
                std::string_view option, std::vector<std::string>* warnings = nullptr);

// The scenario after these --set values. UserError (65) as above.
std::shared_ptr<kafka::Scenario const> with_settings(kafka::Scenario const& scenario,
                                                     std::vector<std::string> set,
                                                     std::string_view option);

// A workload that could be added to the scenario under that name. UserError (65) as above.
kafka::Workload read_workload(kafka::Scenario const& scenario, std::string const& name,
                              std::string const& json, std::string_view option);

// A condition as `when` has it, or the name of an event alone. UserError (65) as above.
std::shared_ptr<kafka::Condition const>
read_condition(kafka::Scenario const& scenario, std::string const& given, std::string_view option);

// The --set values that put those steps into a timeline, from the index `number` on.
std::vector<std::string> step_settings(std::string const& given, std::size_t number,
                                       sim::Instant now, std::string_view option);

}  // namespace odradek::cli
