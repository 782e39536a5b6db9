#include "model/causes/cause.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/switches/table.h"
#include "sim/ensure.h"

namespace odradek::kafka::explain {

namespace {

// "KAFKA-20785" from "KAFKA-20785, which is open".
std::string ticket_in(std::string_view source)
{
    for (std::string_view const prefix : {"KAFKA-", "KIP-"})
        if (std::size_t const begin = source.find(prefix); begin != std::string_view::npos) {
            std::string_view const rest = source.substr(begin);
            return std::string{rest.substr(0, rest.find_first_not_of("0123456789", prefix.size()))};
        }
    return {};
}

std::string release_with(SwitchValue const& value)
{
    KafkaVersion const oldest = simulated_versions().front();
    if (value.since == no_release)
        return {};
    return value.since < oldest ? "before " + to_string(oldest) : to_string(value.since);
}

Cause cause_in_table(CauseRow const& row)
{
    return {.kind = row.category,
            .name = std::string{row.name},
            .summary = std::string{row.summary},
            .ticket = std::string{row.ticket},
            .fixed_in = std::string{row.fixed_in},
            .title = std::string{row.title},
            .settings = std::string{row.settings},
            .workaround = std::string{row.workaround}};
}

}  // namespace

Cause switch_cause(Switch const& rule, std::size_t value)
{
    CauseRow const* const row = find_cause_row(rule.name);
    Cause cause = cause_in_table(row != nullptr ? *row : CauseRow{rule.name});
    if (cause.summary.empty())
        cause.summary = fmt::format("{} Without the fix: {}.", rule.doc, rule.values[value].rule);
    if (cause.ticket.empty())
        cause.ticket = ticket_in(rule.values[value + 1].source);
    while (cause.fixed_in.empty() && ++value < rule.values.size())
        cause.fixed_in = release_with(rule.values[value]);
    return cause;
}

void Cause::limit_entry_to(NamedSubject const& failure)
{
    std::string topic = origin.topic.empty() ? failure.topic : origin.topic;
    std::string const& group = origin.group.empty() ? failure.group : origin.group;
    // A scenario cannot name the other internal topics without declaring them.
    if (topic == "__share_group_state" || topic == "__remote_log_metadata")
        topic.clear();
    CauseRow const* const row = find_cause_row(name);
    if (reverted_for)
        allow_for = {topic, failure.workload.empty() ? group : "", failure.workload};
    else if (row == nullptr || row->scope == CauseScope::cluster)
        allow_for = {};
    else if (!group.empty() && (row->scope == CauseScope::group || topic.empty()))
        allow_for = {.group = group};
    else
        allow_for = {.topic = topic, .workload = topic.empty() ? failure.workload : ""};
}

void Attribution::set_causes(std::vector<Cause> all)
{
    std::stable_partition(all.begin(), all.end(), [](Cause const& each) { return !each.allowed; });
    cause = all.front();
    other_causes.clear();
    for (Cause const& each : all)
        if (each.name != cause.name &&
            std::ranges::count(other_causes, each.name, &Cause::name) == 0)
            other_causes.push_back(each);
    accepted = cause.allowed && !partly_unexplained;
}

Cause named_cause(std::string_view name)
{
    if (Switch const* const rule = find_switch(name))
        return switch_cause(*rule, 0);
    CauseRow const* const row = find_cause_row(name);
    ENSURE(row != nullptr, "every cause is declared in the table of causes");
    return cause_in_table(*row);
}

}  // namespace odradek::kafka::explain
