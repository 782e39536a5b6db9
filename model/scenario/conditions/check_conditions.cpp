#include "model/scenario/conditions/check_conditions.h"

#include <string>
#include <utility>
#include <variant>

#include "model/scenario/conditions/reachability.h"
#include "model/scenario/decoder.h"
#include "model/scenario/properties/condition_parts.h"

namespace odradek::kafka {

namespace {

// Walks a condition together with its text in the file.
struct ConditionWalk {
    Decoder& decoder;
    bool is_property{false};

    void visit(Condition const& condition, Node const& node, bool wanted) const
    {
        Scenario const& scenario = decoder.scenario();
        if (auto const* const event = std::get_if<EventCondition>(&condition.is)) {
            report(obstacle_to(*event, scenario), node, "event", "where");
        } else if (auto const* const metric = std::get_if<MetricCondition>(&condition.is)) {
            report(obstacle_to(*metric, wanted, scenario), node, "metric", "labels");
        } else if (Member const* const negated = node.member("not")) {
            visit(condition_operands(condition).front(), negated->value, !wanted);
        } else {
            Node const& list =
                node.member(std::holds_alternative<AllOf>(condition.is) ? "all" : "any")->value;
            for (std::size_t i = 0; i < list.items.size(); ++i)
                visit(condition_operands(condition).at(i), list.items[i], wanted);
        }
    }

    void report(std::optional<Obstacle> obstacle, Node const& node, char const* name,
                char const* labels) const
    {
        if (!obstacle)
            return;
        Node const& place = obstacle->label.empty()
                                ? node.member(name)->value
                                : node.member(labels)->value.member(obstacle->label)->value;
        if (is_property && obstacle->is_misspelt)
            decoder.error(place, std::move(obstacle->problem), std::move(obstacle->remedy));
        else
            decoder.doubt(place, std::move(obstacle->problem), std::move(obstacle->remedy));
    }

    void visit_entry(Condition const& condition, std::string const& entry,
                     char const* field = "/when") const
    {
        if (Node const* const node = value_at(decoder.root(), entry + field))
            visit(condition, *node, true);
    }
};

}  // namespace

// The faults of `chaos` are exempt, because a list of them serves many scenarios.
void check_conditions(Decoder& decoder)
{
    if (decoder.has_errors())
        return;
    Scenario const& scenario = decoder.scenario();
    for (Sometimes const& property : scenario.expect.never) {
        ConditionWalk const walk{decoder, true};
        walk.visit_entry(property.when, property.source.pointer);
        if (property.follow_up)
            walk.visit_entry(*property.follow_up, property.source.pointer, "/notFollowedBy");
    }
    for (Sometimes const& entry : scenario.expect.sometimes)
        if (!entry.optional)
            ConditionWalk{decoder}.visit_entry(entry.when, entry.source.pointer);
    for (Step const& step : scenario.timeline)
        if (auto const* const when = std::get_if<When>(&step.trigger);
            when != nullptr && !step.optional)
            ConditionWalk{decoder}.visit_entry(when->when, step.source.pointer);
}

}  // namespace odradek::kafka
