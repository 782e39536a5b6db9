#include "model/scenario/properties/condition_parts.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/scenario/conditions/event_table.h"
#include "model/scenario/conditions/metric_table.h"

namespace odradek::kafka {

std::vector<Condition> const& condition_operands(Condition const& condition)
{
    static std::vector<Condition> const none;
    if (auto const* const all = std::get_if<AllOf>(&condition.is))
        return all->of;
    if (auto const* const any = std::get_if<AnyOf>(&condition.is))
        return any->of;
    auto const* const negation = std::get_if<NoneOf>(&condition.is);
    return negation != nullptr ? negation->of : none;
}

std::vector<Condition const*> condition_leaves(Condition const& condition)
{
    if (std::holds_alternative<EventCondition>(condition.is) ||
        std::holds_alternative<MetricCondition>(condition.is))
        return {&condition};
    std::vector<Condition const*> leaves;
    for (Condition const& operand : condition_operands(condition))
        for (Condition const* const leaf : condition_leaves(operand))
            leaves.push_back(leaf);
    return leaves;
}

std::vector<std::pair<std::string, std::string>> condition_labels(Condition const& condition)
{
    std::vector<std::pair<std::string, std::string>> all;
    for (Condition const* const leaf : condition_leaves(condition)) {
        auto const* const metric = std::get_if<MetricCondition>(&leaf->is);
        Labels const& labels =
            metric != nullptr ? metric->labels : std::get<EventCondition>(leaf->is).where;
        all.insert(all.end(), labels.begin(), labels.end());
    }
    return all;
}

Condition whole_condition(Sometimes const& property)
{
    return property.follow_up ? Condition{AllOf{{property.when, *property.follow_up}}}
                              : property.when;
}

std::vector<std::string> match_key_fields(std::vector<std::string> match)
{
    for (auto const& [field, scope] : {std::pair{"partition", "topic"}, {"transaction", "client"}})
        if (std::ranges::contains(match, field) && !std::ranges::contains(match, scope))
            match.emplace_back(scope);
    return match;
}

void remove_properties(Expect& expect, std::function<bool(Sometimes const&)> const& is_removed)
{
    for (Sometimes const& property : std::exchange(expect.never, {})) {
        if (!is_removed(property)) {
            expect.never.push_back(property);
            continue;
        }
        auto const names_it = [&](auto const& entry) { return entry.violation == property.name; };
        std::erase_if(expect.allow, names_it);
        std::erase_if(expect.allow_causes, names_it);
        std::erase_if(expect.require, names_it);
    }
}

bool is_about_leadership(Condition const* leaf)
{
    if (auto const* const event = std::get_if<EventCondition>(&leaf->is))
        return event_has(event->event, EventRow::of_leadership);
    return metric_row(std::get<MetricCondition>(leaf->is).metric).has(MetricRow::of_leadership);
}

bool compare_metric(std::int64_t value, MetricCondition const& comparison)
{
    std::int64_t const bound = comparison.value.value;
    switch (comparison.op) {
    case Comparison::less:
        return value < bound;
    case Comparison::less_equal:
        return value <= bound;
    case Comparison::equal:
        return value == bound;
    case Comparison::not_equal:
        return value != bound;
    case Comparison::greater_equal:
        return value >= bound;
    case Comparison::greater:
        return value > bound;
    }
    return false;
}

bool uses_metric(Condition const& condition, std::string_view prefix)
{
    return std::ranges::any_of(condition_leaves(condition), [&](Condition const* leaf) {
        auto const* const metric = std::get_if<MetricCondition>(&leaf->is);
        return metric != nullptr && metric->metric.starts_with(prefix);
    });
}

std::string labelled_name(std::string const& name, Labels const& labels)
{
    std::vector<std::string> parts;
    for (auto const& [label, value] : labels)
        parts.push_back(fmt::format("{}={}", label, value));
    return parts.empty() ? name : fmt::format("{}{{{}}}", name, fmt::join(parts, ", "));
}

std::string quantity_words(Quantity quantity)
{
    return quantity.unit == Quantity::Unit::duration ? to_string(sim::Duration{quantity.value})
                                                     : std::to_string(quantity.value);
}

std::string condition_text(Condition const& condition)
{
    constexpr std::array operators{"<", "<=", "==", "!=", ">=", ">"};
    if (auto const* const event = std::get_if<EventCondition>(&condition.is))
        return labelled_name(event->event, event->where) +
               (event->count == 1 ? "" : fmt::format(" {} times", event->count));
    if (auto const* const metric = std::get_if<MetricCondition>(&condition.is))
        return fmt::format("{} {} {}{}", labelled_name(metric->metric, metric->labels),
                           operators.at(static_cast<std::size_t>(metric->op)),
                           quantity_words(metric->value),
                           metric->holds.ns == 0 ? "" : " for " + to_string(metric->holds));
    bool const is_negation = std::holds_alternative<NoneOf>(condition.is);
    std::vector<std::string> parts;
    for (Condition const& operand : condition_operands(condition))
        parts.push_back(condition_operands(operand).size() > 1 ||
                                (is_negation && !std::holds_alternative<EventCondition>(operand.is))
                            ? "(" + condition_text(operand) + ")"
                            : condition_text(operand));
    return fmt::format(
        "{}{}", is_negation ? "not " : "",
        fmt::join(parts, std::holds_alternative<AllOf>(condition.is) ? " and " : " or "));
}

}  // namespace odradek::kafka
