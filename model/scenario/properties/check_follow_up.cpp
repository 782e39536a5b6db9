#include "model/scenario/properties/check_follow_up.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/conditions/event_table.h"
#include "model/scenario/conditions/metric_table.h"
#include "model/scenario/decoder.h"
#include "model/scenario/properties/condition_parts.h"

namespace odradek::kafka {

namespace {

bool is_event_leaf(Condition const* leaf)
{
    return std::holds_alternative<EventCondition>(leaf->is);
}

bool negates_an_event(Condition const& condition)
{
    return std::holds_alternative<NoneOf>(condition.is)
               ? std::ranges::any_of(condition_leaves(condition), is_event_leaf)
               : std::ranges::any_of(condition_operands(condition), negates_an_event);
}

// The name of an event or metric, and its fields or labels that can be part of a key.
std::pair<std::string, std::vector<std::string_view>> key_fields_of_leaf(Condition const& leaf)
{
    if (auto const* const metric = std::get_if<MetricCondition>(&leaf.is)) {
        auto const labels = metric_row(metric->metric).labels;
        return {metric->metric, {labels.begin(), labels.end()}};
    }
    std::string const& event = std::get<EventCondition>(leaf.is).event;
    std::vector<std::string_view> names;
    for (EventField const& field : find_event(event)->fields)
        if (field.values != nullptr)
            names.push_back(field.name);
    return {event, names};
}

bool check_key_field(Decoder& decoder, Node const& place, std::string const& field,
                     Sometimes const& property)
{
    Condition const whole = whole_condition(property);
    for (Condition const* const leaf : condition_leaves(whole)) {
        auto const [name, known] = key_fields_of_leaf(*leaf);
        for (std::string const& needed : match_key_fields({field}))
            if (!std::ranges::contains(known, needed)) {
                decoder.error(place, fmt::format("{} cannot be matched by \"{}\"", name, field),
                              known.empty() ? "remove \"match\"" : "use " + quoted_list(known));
                return false;
            }
    }
    return true;
}

bool check_key(Decoder& decoder, Fields& fields, Sometimes const& property)
{
    if (property.match.empty())
        return true;
    Node const& match = *fields.get("match");
    if (negates_an_event(property.when) ||
        !std::ranges::all_of(condition_leaves(property.when), is_event_leaf)) {
        decoder.error(match, R"("match" needs a "when" of events, without metrics or "not")",
                      R"(remove "match", and name the partition or group in both conditions)");
        return false;
    }
    return std::ranges::all_of(property.match, [&](std::string const& field) {
        auto const item = std::ranges::find(match.items, field, &Node::text);
        return check_key_field(decoder, item != match.items.end() ? *item : match, field, property);
    });
}

}  // namespace

bool check_follow_up(Decoder& decoder, Fields& fields, Sometimes const& property)
{
    Node const* const follow_up = fields.get("notFollowedBy");
    if (follow_up == nullptr) {
        for (char const* const name : {"within", "match"})
            fields.refuse(name, fmt::format(R"("{}" needs "notFollowedBy")", name),
                          "add the condition that must follow \"when\"");
        return true;
    }
    if (fields.need("within", "for example, \"10s\"") == nullptr || !property.within ||
        !property.follow_up || !fields.is_sound("notFollowedBy") || !fields.is_sound("match"))
        return false;
    if (negates_an_event(*property.follow_up)) {
        decoder.error(*follow_up,
                      R"("not" of an event is true at once, so it would meet every deadline)",
                      R"(to forbid an event, write a property without "notFollowedBy")");
        return false;
    }
    if (std::vector const leaves = condition_leaves(property.when);
        std::ranges::any_of(leaves, is_event_leaf) && !std::ranges::all_of(leaves, is_event_leaf)) {
        decoder.error(*fields.get("when"),
                      "a condition of both events and metrics occurs only once, so later events "
                      "would have no deadline",
                      R"(use only events or only metrics in "when")");
        return false;
    }
    return check_key(decoder, fields, property);
}

}  // namespace odradek::kafka
