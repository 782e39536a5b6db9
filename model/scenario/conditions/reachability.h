// Decides from the tables whether a scenario can ever satisfy one part of a condition. A `never`
// with such a part would hold in every run.
#pragma once

#include <optional>
#include <string>

#include "model/scenario/terms.h"

namespace odradek::kafka {

struct Scenario;

struct Obstacle {
    std::string label;  // The entry of `where` or `labels` at fault; empty: the event or metric.
    std::string problem;
    std::string remedy;
    bool is_misspelt{false};  // No event has this value, whatever its other fields are.
};

// Both return nothing if the condition can match.
std::optional<Obstacle> obstacle_to(EventCondition const& condition, Scenario const& scenario);
// `wanted` is the result of the comparison that the whole condition needs.
std::optional<Obstacle> obstacle_to(MetricCondition const& condition, bool wanted,
                                    Scenario const& scenario);

}  // namespace odradek::kafka
