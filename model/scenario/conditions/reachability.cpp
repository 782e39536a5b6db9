#include "model/scenario/conditions/reachability.h"

#include <algorithm>
#include <limits>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/keys.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/internal_topics.h"
#include "model/base/text/spelling.h"
#include "model/scenario/conditions/matching.h"
#include "model/scenario/conditions/metric_table.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/properties/condition_parts.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

namespace {

using ValueList = std::vector<std::string>;

void append_numbered(ValueList& values, std::string_view prefix, std::int32_t first,
                     std::int32_t count)
{
    for (std::int32_t i = 0; i < count; ++i)
        values.push_back(fmt::format("{}{}", prefix, first + i));
}

// The values that a simulated workload gives to a label.
ValueList values_of_workload(Workload const& workload, std::string_view label)
{
    if (label == "workload")
        return {workload.name};
    if (label == "group")
        return group_id_of(workload).empty() ? ValueList{} : ValueList{group_id_of(workload)};
    ValueList values;
    std::string const id = transactional_id_of(workload);
    for (std::int32_t i = 0; i < workload.count + workload.later; ++i)
        if (label == "client")
            values.push_back(fmt::format("{}[{}]", workload.name, i));
        else if (!id.empty())
            values.push_back(with_member_number(id, i));
    return values;
}

ValueList values_of_workloads(Scenario const& scenario, std::string_view label)
{
    ValueList values;
    for (Workload const& workload : scenario.workloads)
        values.append_range(values_of_workload(workload, label));
    return values;
}

ValueList server_ids(Scenario const& scenario, Domain domain)
{
    ClusterSpec const& cluster = scenario.cluster;
    ValueList ids;
    if (domain != Domain::voter || cluster.controllers.combined)
        append_numbered(ids, "", cluster.brokers.first_id, cluster.brokers.count);
    if ((domain == Domain::voter || domain == Domain::server) && !cluster.controllers.combined)
        append_numbered(ids, "", first_controller_id, kraft_controller_count(scenario));
    if (domain == Domain::broker_or_none)
        ids.emplace_back("-1");
    return ids;
}

ValueList process_names_of(Scenario const& scenario)
{
    ClusterSpec const& cluster = scenario.cluster;
    ValueList names = values_of_workloads(scenario, "client");
    append_numbered(names, "broker-", cluster.brokers.first_id, cluster.brokers.count);
    append_numbered(names, "controller-", 0,
                    cluster.controllers.combined ? 0 : kraft_controller_count(scenario));
    append_numbered(names, "zk-", 0, cluster.zookeeper ? cluster.zookeeper->count : 0);
    return names;
}

ValueList all_error_names()
{
    constexpr int max_code = 1000;  // The errors of clients have negative codes.
    ValueList names;
    for (int code = -max_code; code <= max_code; ++code)
        if (std::string name = to_string(static_cast<Error>(code)); !name.starts_with("ERROR_"))
            names.push_back(std::move(name));
    return names;
}

// Nothing if the values cannot be listed. Real clients choose their own names.
std::optional<ValueList> listed_values(EventField const& field, Scenario const& scenario)
{
    bool const is_open = scenario.has_external_workload();
    ValueList values;
    switch (field.domain) {
    case Domain::broker:
    case Domain::broker_or_none:
    case Domain::voter:
    case Domain::server:
        return server_ids(scenario, field.domain);
    case Domain::client:
    case Domain::group:
    case Domain::transactional_id:
        return is_open ? std::nullopt : std::optional{values_of_workloads(scenario, field.name)};
    case Domain::admin_client:
        return is_open ? std::nullopt : std::optional{ValueList{"admin"}};
    case Domain::process:
        return is_open ? std::nullopt : std::optional{process_names_of(scenario)};
    case Domain::choice:
        for (EventField::Choice const& choice : field.choices)
            values.push_back(choice.name);
        return values;
    case Domain::error:
        return all_error_names();
    case Domain::feature:
        for (Word const& feature : known_features())
            values.emplace_back(feature.name);
        return values;
    default:
        return std::nullopt;
    }
}

bool is_offset_range(std::string const& text)
{
    std::size_t const dash = text.find('-');
    std::optional<std::int64_t> const first = canonical_number(text.substr(0, dash));
    return first && (dash == std::string::npos || canonical_number(text.substr(dash + 1)) >= first);
}

// The remedy for a value that has the wrong form. The parser has checked the names of topics.
std::string remedy_for_form(Domain domain, std::string const& value)
{
    std::optional<std::int64_t> const number = canonical_number(value);
    if (domain == Domain::partition && number.value_or(-1) < 0)
        return R"(use its number, as in { "topic": "orders", "partition": 0 })";
    if (domain == Domain::number && number.value_or(-2) < -1)
        return "use a whole number";
    if (domain == Domain::offsets && !is_offset_range(value))
        return R"(use an offset or a range, such as 7 or "5-9")";
    if (domain == Domain::config_key && find_key(value).empty())
        return "use a configuration key of Kafka";
    if (domain == Domain::internal_topic && !is_internal_topic_name(value))
        return "use an internal topic, such as __consumer_offsets";
    return "";
}

// A name or a state is misspelt if no event admits it. Other values were never refused.
bool is_misspelt_value(EventField const& field, std::string const& value, Scenario const& scenario)
{
    constexpr std::array refused{"broker", "leader", "client", "group", "error", "result", "state"};
    auto const admits = [&](EventRow const& row) {
        EventField const* const other = row.field(field.name);
        return other != nullptr &&
               std::ranges::contains(listed_values(*other, scenario).value_or(ValueList{value}),
                                     value);
    };
    bool const is_server_field = field.name == "broker" || field.name == "leader";
    return std::ranges::contains(refused, field.name) && field.domain != Domain::process &&
           std::ranges::none_of(event_rows(), admits) &&
           !(is_server_field &&
             (value == "-1" || std::ranges::contains(server_ids(scenario, Domain::server), value)));
}

std::optional<Obstacle> obstacle_in_value(EventRow const& row, EventField const& field,
                                          std::string const& value, Scenario const& scenario)
{
    Obstacle obstacle{std::string{field.name},
                      fmt::format("{} never has the {} \"{}\"", row.name, field.name, value),
                      remedy_for_form(field.domain, value)};
    if (!obstacle.remedy.empty())
        return obstacle;
    std::optional<ValueList> const known = listed_values(field, scenario);
    if (!known || std::ranges::contains(*known, value))
        return std::nullopt;
    std::vector<std::string_view> const names{known->begin(), known->end()};
    obstacle.remedy = did_you_mean(nearest_names(value, names));
    if (obstacle.remedy.empty())
        obstacle.remedy = names.empty() ? "the scenario has none" : listed("valid values", names);
    obstacle.is_misspelt = is_misspelt_value(field, value, scenario);
    return obstacle;
}

// The part of the scenario that an event, a value or a metric depends on.
struct Dependency {
    std::string subject;
    Need need{};
    bool reads_topic{false};
    bool writes_topic{false};
};

bool has_label_value(Workload const& workload, Dependency const& dependency,
                     std::string const& label, std::string const& value)
{
    if (label == "workload")
        return workload.name == value;
    if (std::holds_alternative<ExternalWorkload>(workload.is))
        return true;
    if (label == "client" || label == "group" || label == "transactionalId")
        return std::ranges::contains(values_of_workload(workload, label), value);
    if (label != "topic" || workload.is_scripted)
        return true;
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    if (dependency.reads_topic && (reader == nullptr || reader->topic_pattern.empty()))
        return std::ranges::contains(declared_inputs(workload), value);
    return !dependency.writes_topic || std::ranges::contains(declared_outputs(workload), value);
}

// One workload must meet the need, and also have every label.
std::optional<Obstacle> unmet_dependency(Dependency const& dependency, Labels const& labels,
                                         Scenario const& scenario)
{
    std::string const problem =
        fmt::format("{} needs {}", dependency.subject, need_text(dependency.need));
    if (!meets(scenario, dependency.need))
        return Obstacle{"", problem + ", which this scenario lacks",
                        "add that, or remove the condition"};
    if (!is_workload_need(dependency.need))
        return std::nullopt;
    std::vector<Workload const*> candidates;
    for (Workload const& workload : scenario.workloads)
        if (meets(workload, dependency.need))
            candidates.push_back(&workload);
    for (auto const& [label, value] : labels) {
        std::vector<std::string_view> names;
        for (Workload const* const workload : candidates)
            names.push_back(workload->name);
        std::erase_if(candidates, [&](Workload const* workload) {
            return !has_label_value(*workload, dependency, label, value);
        });
        if (candidates.empty())
            return Obstacle{label,
                            fmt::format("{}, but none has the {} \"{}\"", problem, label, value),
                            "use that of one of " + listed("these workloads", names)};
    }
    return std::nullopt;
}

// The lowest and highest value of the metric.
std::pair<std::int64_t, std::int64_t> limits_of_metric(MetricRange range, Scenario const& scenario)
{
    ClusterSpec const& cluster = scenario.cluster;
    constexpr std::int64_t unlimited = std::numeric_limits<std::int64_t>::max();
    switch (range) {
    case MetricRange::brokers:
        return {0, cluster.brokers.count};
    case MetricRange::voters:
        return {0, kraft_controller_count(scenario)};
    case MetricRange::broker_id:
        return {-1, cluster.brokers.first_id + cluster.brokers.count - 1};
    case MetricRange::offset:
        return {-1, unlimited};
    default:
        return {0, unlimited};
    }
}

}  // namespace

std::optional<Obstacle> obstacle_to(EventCondition const& condition, Scenario const& scenario)
{
    EventRow const& row = *find_event(condition.event);
    Dependency dependency{condition.event, row.need, row.has(EventRow::of_input_topic),
                          row.has(EventRow::of_output_topic)};
    for (auto const& [name, value] : condition.where) {
        EventField const* const field = row.field(name);
        if (field == nullptr) {
            std::vector<std::string_view> names;
            for (EventField const& other : row.fields)
                names.push_back(other.name);
            return Obstacle{name, fmt::format("{} has no field \"{}\"", row.name, name),
                            listed("its fields", names)};
        }
        if (auto obstacle = obstacle_in_value(row, *field, value, scenario))
            return obstacle;
    }
    if (auto obstacle = unmet_dependency(dependency, condition.where, scenario))
        return obstacle;
    for (auto const& [name, value] : condition.where) {
        EventField const& field = *row.field(name);
        auto const choice = std::ranges::find(field.choices, value, &EventField::Choice::name);
        dependency.subject = fmt::format("the {} \"{}\"", name, value);
        dependency.need = choice == field.choices.end() ? field.need : choice->need;
        if (auto obstacle = unmet_dependency(dependency, condition.where, scenario))
            return obstacle;
    }
    return std::nullopt;
}

std::optional<Obstacle> obstacle_to(MetricCondition const& condition, bool wanted,
                                    Scenario const& scenario)
{
    MetricRow const& row = metric_row(condition.metric);
    Labels labels = condition.labels;
    std::erase_if(labels, [&](auto const& label) { return !row.has_label(label.first); });
    if (auto obstacle = unmet_dependency({condition.metric, row.need, true}, labels, scenario))
        return obstacle;
    auto const [lowest, highest] = limits_of_metric(row.range, scenario);
    for (std::int64_t const value :
         {lowest, highest, std::clamp(condition.value.value, lowest, highest)})
        if (compare_metric(value, condition) == wanted)
            return std::nullopt;
    std::string const range = highest == std::numeric_limits<std::int64_t>::max()
                                  ? fmt::format("at least {}", lowest)
                                  : fmt::format("between {} and {}", lowest, highest);
    return Obstacle{"",
                    fmt::format("the comparison is {} true, because {} is {}",
                                wanted ? "never" : "always", condition.metric, range),
                    "change \"op\" or \"value\""};
}

}  // namespace odradek::kafka
