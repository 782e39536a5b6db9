#include "tools/cli/runner/loading/more_steps.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/scenario/reader.h"
#include "model/scenario/units.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

constexpr char const* such_as = R"(such as {"do":"crash","target":"leader:orders-0"})";

std::vector<Json> steps_of(std::string const& given, std::string_view option)
{
    std::size_t const first = given.find_first_not_of(" \t\n");
    bool const is_json = first != std::string::npos && (given[first] == '{' || given[first] == '[');
    std::string const name = is_json ? std::string{option} : given;
    Json json;
    try {
        json = Json::parse(is_json ? given : read_text_file(given), nullptr, true, true);
    } catch (Json::parse_error const& error) {
        throw UserError{ExitCode::invalid, name, fmt::format("invalid JSON at byte {}", error.byte),
                        such_as};
    }
    if (json.is_object() && json.contains("timeline"))
        json = Json(json["timeline"]);
    if (!json.is_array())
        json = Json::array({json});
    if (json.empty())
        throw UserError{ExitCode::invalid, name, "has no steps", such_as};
    return {json.begin(), json.end()};
}

bool has_trigger(Json const& step)
{
    constexpr std::array<char const*, 4> triggers{"at", "every", "when", "after"};
    return !step.is_object() || std::any_of(triggers.begin(), triggers.end(),
                                            [&](char const* name) { return step.contains(name); });
}

// The scenario with something put into it. Complaints name the place behind `prefix`.
std::shared_ptr<kafka::Scenario const> read_with(kafka::Scenario const& scenario,
                                                 std::vector<std::string> set,
                                                 std::string_view prefix, std::string_view option,
                                                 std::vector<std::string>* warnings = nullptr,
                                                 bool is_lenient = true)
{
    kafka::ReadOptions options;
    options.lenient_config = is_lenient;
    options.set = std::move(set);
    kafka::ReadResult read =
        kafka::read_scenario(kafka::resolved_json(scenario), scenario.name, options);
    std::string problems;
    for (kafka::Diagnostic const& wrong : read.diagnostics) {
        if (wrong.severity != kafka::Severity::error &&
            (is_lenient || !wrong.is_doubt || wrong.file == scenario.name)) {
            if (warnings != nullptr && wrong.file != scenario.name)
                warnings->push_back(wrong.message +
                                    (wrong.suggestion.empty() ? "" : "; " + wrong.suggestion));
            continue;
        }
        std::string const where =
            wrong.pointer.starts_with(prefix) ? wrong.pointer.substr(prefix.size()) : "";
        problems += fmt::format("{}{}{}{}{}{}", problems.empty() ? "" : "\n  ", where,
                                where.empty() ? "" : ": ", wrong.message,
                                wrong.suggestion.empty() ? "" : "; ", wrong.suggestion);
    }
    if (!problems.empty())
        throw UserError{ExitCode::invalid, std::string{option}, problems};
    // The resolved text has neither the dropped values nor the places of the file.
    kafka::Scenario& changed = read.variants.front();
    changed.ignored = scenario.ignored;
    for (auto [step, original] : std::views::zip(changed.timeline, scenario.timeline))
        step.source = original.source;
    return std::make_shared<kafka::Scenario const>(std::move(changed));
}

// A cluster creates all its processes at the start.
void refuse_new_processes(kafka::Scenario const& before, kafka::Scenario const& after,
                          std::string_view option)
{
    auto const refuse = [&](std::string const& problem) {
        throw UserError{ExitCode::invalid, std::string{option}, problem,
                        "put this step in the scenario's timeline"};
    };
    for (std::size_t i = before.timeline.size(); i < after.timeline.size(); ++i)
        if (after.timeline[i].action.verb == kafka::Verb::migrate)
            refuse("a migration cannot be added to a running cluster");
    for (std::size_t i = 0; i < before.workloads.size(); ++i)
        if (after.workloads.at(i).later > before.workloads[i].later)
            refuse(fmt::format("workload {} cannot get more clients than the scenario uses",
                               before.workloads[i].name));
}

}  // namespace

std::shared_ptr<kafka::Scenario const>
with_settings(kafka::Scenario const& scenario, std::vector<std::string> set,
              std::string_view option)
{
    return read_with(scenario, std::move(set), "", option);
}

std::vector<std::string> step_settings(std::string const& given, std::size_t number,
                                       sim::Instant now, std::string_view option)
{
    std::vector<std::string> set;
    for (Json& step : steps_of(given, option)) {
        if (!has_trigger(step))
            step["at"] = kafka::duration_text(now - sim::Instant{});
        set.push_back(fmt::format("/timeline/{}={}", number++, step.dump()));
    }
    return set;
}

std::shared_ptr<kafka::Scenario const> with_more_steps(kafka::Scenario const& scenario,
                                                       std::string const& given, sim::Instant now,
                                                       std::string_view option,
                                                       std::vector<std::string>* warnings)
{
    if (now >= sim::Instant{} + scenario.run.duration)
        throw UserError{ExitCode::invalid, std::string{option},
                        fmt::format("steps cannot be added after the run's duration of {}",
                                    sim::to_string(scenario.run.duration)),
                        "choose an earlier time"};
    std::size_t const number = scenario.timeline.size();
    std::string const first = fmt::format("/timeline/{}", number);
    auto longer =
        read_with(scenario, step_settings(given, number, now, option), first, option, warnings);
    refuse_new_processes(scenario, *longer, option);
    return longer;
}

kafka::Workload read_workload(kafka::Scenario const& scenario, std::string const& name,
                              std::string const& json, std::string_view option)
{
    // A name can contain characters that a pointer would have to escape.
    Json workloads = Json::parse(kafka::resolved_json(scenario)).value("workloads", Json::object());
    workloads[name] = Json::parse(json);
    auto const read = read_with(scenario, {"/workloads=" + workloads.dump()}, "/workloads/" + name,
                                option, nullptr, false);
    kafka::Workload workload = *std::ranges::find(read->workloads, name, &kafka::Workload::name);
    workload.source = {};
    return workload;
}

std::shared_ptr<kafka::Condition const>
read_condition(kafka::Scenario const& scenario, std::string const& given, std::string_view option)
{
    Json sometimes{{"name", "asked for"}, {"when", {{"event", given}}}};
    if (given.starts_with('{')) {
        sometimes["when"] = Json::parse(given, nullptr, false);
        if (sometimes["when"].is_discarded())
            throw UserError{ExitCode::invalid, std::string{option}, "invalid JSON",
                            R"(such as {"event":"LeaderElected"})"};
    }
    std::string const place = fmt::format("/expect/sometimes/{}", scenario.expect.sometimes.size());
    std::string const typed = place + (given.starts_with('{') ? "/when" : "/when/event");
    auto const read = read_with(scenario, {place + "=" + sometimes.dump()}, typed, option);
    return {read, &read->expect.sometimes.back().when};
}

}  // namespace odradek::cli
