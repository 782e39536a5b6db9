// The selectors and conditions of a scenario file.
#include <algorithm>
#include <array>
#include <limits>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/conditions/event_table.h"
#include "model/scenario/conditions/metric_table.h"
#include "model/scenario/decoder.h"
#include "model/scenario/selector.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

using ConditionVariant = decltype(Condition::is);

// -- all, any, not

template <class T>
bool check_condition_list(Decoder& decoder, Fields& fields, T& condition)
{
    Node const* const list = fields.get(std::is_same_v<T, AllOf> ? "all" : "any");
    if (list->kind == Node::Kind::array && list->items.empty())
        decoder.error(*list, "the list of conditions is empty", "add at least one condition");
    return !condition.of.empty();
}

constexpr std::array all_fields{
    field<&AllOf::of>("all", "List of conditions that must all be true.").needed("")};
constexpr std::array any_fields{
    field<&AnyOf::of>("any", "List of conditions of which at least one must be true.").needed("")};

constexpr FieldType one_condition{
    [](Decoder& decoder, Node const& node, FieldRow const& field, void* into) {
        auto& operands = *static_cast<std::vector<Condition>*>(into);
        return types::condition.read(decoder, node, field, &operands.emplace_back());
    },
    [](FieldRow const& field, void const* from) {
        return types::condition.write(field,
                                      &static_cast<std::vector<Condition> const*>(from)->front());
    },
    "#cond"};

constexpr std::array not_fields{
    field<&NoneOf::of>("not", "Condition that must be false.").whole(one_condition).needed("")};

constexpr Shape all_shape = shape<AllOf, check_condition_list<AllOf>>("a condition", all_fields);
constexpr Shape any_shape = shape<AnyOf, check_condition_list<AnyOf>>("a condition", any_fields);
constexpr Shape not_shape = shape<NoneOf>("a condition", not_fields);

// -- An event

constexpr FieldType event_name{[](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
                                   auto name = decoder.word(node, known_events(), "event");
                                   *static_cast<std::string*>(into) = name.value_or("");
                                   return name.has_value();
                               },
                               name_node, "#event"};

constexpr FieldType event_fields{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        *static_cast<Labels*>(into) = decoder.labels(node, known_event_fields(), "event field");
        return true;
    },
    [](FieldRow const&, void const* from) {
        return labels_node(*static_cast<Labels const*>(from));
    },
    "#where"};

constexpr std::array event_condition_fields{
    field<&EventCondition::event>("event",
                                  "Name of the event to wait for, such as \"LeaderElected\".")
        .as(event_name)
        .needed(""),
    field<&EventCondition::where>(
        "where", "Field values that the event must match, such as { \"topic\": \"orders\" }.")
        .as(event_fields),
    field<&EventCondition::count>(
        "count", "Number of matching events after which the condition becomes true.")
        .from(1),
};

bool check_event(Decoder&, Fields& fields, EventCondition&) { return fields.is_sound("event"); }

constexpr Shape event_shape =
    shape<EventCondition, check_event>("a condition", event_condition_fields);

// -- A metric

constexpr FieldType compared_quantity_type{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto& condition = *static_cast<MetricCondition*>(into);
        return read_quantity(decoder, node, condition.metric, condition.value);
    },
    [](FieldRow const&, void const* from) {
        return quantity_node(static_cast<MetricCondition const*>(from)->value);
    },
    "#quantity"};

constexpr std::array metric_condition_fields{
    field<&MetricCondition::metric>("metric", "Name of the metric to compare with `value`.")
        .as(types::metric)
        .needed(""),
    field<&MetricCondition::labels>(
        "labels", "Labels that restrict the metric, such as { \"topic\": \"orders\" }.")
        .as(types::metric_labels),
    field<&MetricCondition::op>(
        "op", "Comparison operator, with the metric on the left and `value` on the right.")
        .words("< <= == != >= >")
        .needed("for example, \"==\""),
    several("value",
            "Value to compare the metric with: an integer or a duration, depending on the metric.",
            compared_quantity_type)
        .needed(""),
    field<&MetricCondition::holds>(
        "holds",
        "Time for which the comparison must be continuously true before the condition is met."),
};

bool check_metric(Decoder& decoder, Fields& fields, MetricCondition& condition)
{
    if (MetricRow const* const row = find_metric(condition.metric);
        row != nullptr && row->has(MetricRow::for_bounds)) {
        decoder.error(fields.node(),
                      condition.metric +
                          " has no instantaneous value and cannot be used in a condition",
                      "set a bound on its percentiles in expect.metrics instead");
        return false;
    }
    return fields.is_sound("metric") && fields.is_sound("op") && fields.is_sound("value");
}

constexpr Shape metric_shape =
    shape<MetricCondition, check_metric>("a condition", metric_condition_fields);

// -- Any of them

constexpr std::array conditions{
    alternative<ConditionVariant, AllOf>(all_shape),
    alternative<ConditionVariant, AnyOf>(any_shape),
    alternative<ConditionVariant, NoneOf>(not_shape),
    alternative<ConditionVariant, EventCondition>(event_shape),
    alternative<ConditionVariant, MetricCondition>(metric_shape),
};

}  // namespace

Shape const condition_shape{.what = "a condition",
                            .fields = {},
                            .ways = conditions,
                            .none = R"(a condition needs "event", "metric", "all", "any" or "not")",
                            .example = R"(for example, { "event": "LeaderElected" })"};

namespace types {

FieldType const condition{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        return decoder.read(node, condition_shape, &static_cast<Condition*>(into)->is);
    },
    [](FieldRow const&, void const* from) {
        return write(condition_shape, &static_cast<Condition const*>(from)->is);
    },
    "#cond"};

FieldType const metric{[](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
                           auto name = decoder.word(node, known_metrics(), "metric");
                           *static_cast<std::string*>(into) = name.value_or("");
                           return name.has_value();
                       },
                       name_node, "#metric"};

FieldType const metric_labels{[](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
                                  *static_cast<Labels*>(into) =
                                      decoder.labels(node, known_metric_labels(), "metric label");
                                  return true;
                              },
                              [](FieldRow const&, void const* from) {
                                  return labels_node(*static_cast<Labels const*>(from));
                              },
                              "#labels"};

}  // namespace types

bool read_quantity(Decoder& decoder, Node const& node, std::string_view metric, Quantity& into)
{
    MetricRow const* const known = find_metric(metric);
    if (known == nullptr)
        return false;  // Already reported.
    if (known->is_duration()) {
        auto const value = decoder.duration(node);
        into = {Quantity::Unit::duration, value.value_or(sim::Duration{}).ns};
        return value.has_value();
    }
    if (node.kind == Node::Kind::string && parse_duration(node.text).value) {
        decoder.error(node, fmt::format("{} is a count, not a duration", metric));
        return false;
    }
    auto const value = decoder.integer(node, std::numeric_limits<std::int64_t>::min(),
                                       std::numeric_limits<std::int64_t>::max());
    into = {Quantity::Unit::count, value.value_or(0)};
    return value.has_value();
}

Node quantity_node(Quantity const& quantity)
{
    return quantity.unit == Quantity::Unit::duration
               ? text_node(duration_text(sim::Duration{quantity.value}))
               : number_node(quantity.value);
}

Node labels_node(Labels const& labels)
{
    Node json;  // Stays null without labels.
    for (auto const& [name, value] : labels)
        member_named(json, name) = text_node(value);
    return json;
}

std::optional<Selector> Decoder::selector(Node const& node)
{
    std::vector<Node const*> texts;
    if (node.kind == Node::Kind::array) {
        for (Node const& item : node.items)
            texts.push_back(&item);
        if (texts.empty()) {
            error(node, "the list of selectors is empty", "add at least one selector");
            return std::nullopt;
        }
    } else {
        texts.push_back(&node);
    }
    Selector result;
    bool is_valid = true;
    for (Node const* item : texts) {
        auto const text = string(*item);
        auto const term = text ? taken(*item, parse_selector_term(*text)) : std::nullopt;
        if (!term) {
            is_valid = false;
            continue;
        }
        used_selectors_.emplace_back(*term, item);
        result.terms.push_back(*term);
    }
    if (is_valid && result.terms.front().negated) {
        error(*texts.front(), "the first selector cannot be an exclusion",
              "\"!x\" removes x from the preceding selectors, as in [\"all\", \"!x\"]");
        is_valid = false;
    }
    return is_valid ? std::optional{result} : std::nullopt;
}

}  // namespace odradek::kafka
