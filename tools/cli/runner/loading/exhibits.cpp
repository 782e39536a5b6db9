#include "tools/cli/runner/loading/exhibits.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/json.h"
#include "model/scenario/reader.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/gallery.h"
#include "tools/cli/runner/loading/load.h"

namespace odradek::cli {

namespace {

using kafka::Exhibit;
using kafka::Scenario;

UserError unreadable(std::string const& file, std::vector<kafka::Diagnostic> const& diagnostics)
{
    auto const first =
        std::find_if(diagnostics.begin(), diagnostics.end(), [](kafka::Diagnostic const& d) {
            return d.severity == kafka::Severity::error;
        });
    return {ExitCode::invalid, fmt::format("{}:{}:{}", first->file, first->line, first->column),
            first->message,
            first->suggestion.empty()
                ? fmt::format("`odradek validate {}` lists all problems", file)
                : first->suggestion};
}

// What the file has where the flaw is put: a switch always has a value.
std::string fixed_value(Exhibit const& exhibit, Scenario const& scenario)
{
    if (exhibit.flaw == Exhibit::Flaw::protocol) {
        kafka::Switch const& known = *kafka::find_switch(exhibit.changed);
        return fmt::format("\"{}\"", known.values[known.get(scenario.protocol)].name);
    }
    kafka::Diagnostics quiet;
    std::string const resolved = kafka::resolved_json(scenario);
    auto const root = kafka::parse_json(resolved, quiet.add_text("", resolved), quiet);
    kafka::Node const* const found = root ? kafka::value_at(*root, exhibit.pointer()) : nullptr;
    return found == nullptr ? "" : kafka::to_json_text(*found);
}

std::vector<FoundExhibit> exhibits_of(ScenarioText const& text, bool in_gallery)
{
    kafka::ReadResult const read = read_text(text, {});
    if (read.has_errors())
        throw unreadable(text.name, read.diagnostics);
    std::vector<FoundExhibit> all;
    std::set<std::string> names;
    // A variant of a sweep that has the flaw does not have the exhibit.
    for (Scenario const& scenario : read.variants)
        for (Exhibit const& exhibit : scenario.exhibits)
            if (names.insert(exhibit.name).second)
                all.push_back({exhibit, text.name, in_gallery, scenario.name, scenario.description,
                               scenario.run.kafka, scenario.run.seed.value_or(1),
                               fixed_value(exhibit, scenario)});
    return all;
}

// The folder of the gallery with what real clusters can do, too.
constexpr std::string_view folder_of_found = "found/";

bool is_path(std::string_view name)
{
    return name.find('/') != std::string_view::npos || name.ends_with(".json");
}

}  // namespace

std::string FoundExhibit::command(bool with_fix) const
{
    std::string command =
        fmt::format("odradek run {}--exhibit {}{}", in_gallery ? "" : shell_word(file) + " ",
                    exhibit.name, with_fix ? " --with-fix" : "");
    for (std::string const& each : set)
        command += " --set " + shell_word(each);
    return command;
}

static std::vector<FoundExhibit> exhibits_of_files_with(std::string_view text)
{
    std::vector<FoundExhibit> all;
    for (GalleryScenario const& scenario : gallery()) {
        // Reading takes time, and most have none. What is staged for real clusters has its exhibit
        // elsewhere.
        if (scenario.text.find("\"exhibit\"") == std::string_view::npos ||
            scenario.text.find(text) == std::string_view::npos ||
            scenario.name.starts_with(folder_of_found))
            continue;
        for (FoundExhibit& found :
             exhibits_of({path_of(scenario), std::string{scenario.text}}, true))
            all.push_back(std::move(found));
    }
    std::stable_sort(all.begin(), all.end(), [](FoundExhibit const& a, FoundExhibit const& b) {
        return a.exhibit.name < b.exhibit.name;
    });
    auto const twice = std::adjacent_find(all.begin(), all.end(),
                                          [](FoundExhibit const& a, FoundExhibit const& b) {
                                              return a.exhibit.name == b.exhibit.name;
                                          });
    if (twice != all.end())
        throw UserError{ExitCode::invalid, twice->file,
                        fmt::format("exhibit \"{}\" is also defined in {}", twice->exhibit.name,
                                    std::next(twice)->file),
                        "give one of them a different \"name\""};
    return all;
}

std::vector<FoundExhibit> gallery_exhibits() { return exhibits_of_files_with({}); }

std::vector<FoundExhibit> exhibits_in(std::string const& file)
{
    std::vector<FoundExhibit> all = exhibits_of(find_scenario(file), false);
    if (all.empty())
        throw UserError{ExitCode::usage, file, "has no exhibit",
                        "add an \"exhibit\" with a \"switch\", a \"ticket\" and a \"judge\" (the "
                        "invariant that the bug violates)"};
    return all;
}

FoundExhibit need_exhibit(std::string const& name, std::string const& file)
{
    // Most files spell out their exhibit's name, and parsing all of them takes longer than a run.
    if (file.empty())
        for (FoundExhibit const& found : exhibits_of_files_with(name))
            if (found.exhibit.name == name)
                return found;
    std::vector<FoundExhibit> const all = file.empty() ? gallery_exhibits() : exhibits_in(file);
    std::vector<std::string_view> names;
    for (FoundExhibit const& found : all) {
        if (found.exhibit.name == name)
            return found;
        names.push_back(found.exhibit.name);
    }
    std::string const hint = kafka::did_you_mean(kafka::nearest_names(name, names));
    throw usage_error(
        fmt::format("unknown exhibit \"{}\"{}", name, file.empty() ? "" : " in " + file),
        hint.empty() ? "`odradek museum list` lists all exhibits" : hint);
}

std::vector<FoundExhibit> find_exhibits(std::vector<std::string> const& names)
{
    std::vector<FoundExhibit> all;
    for (std::string const& name : names) {
        if (!is_path(name)) {
            all.push_back(need_exhibit(name));
            continue;
        }
        for (FoundExhibit& found : exhibits_in(name))
            all.push_back(std::move(found));
    }
    return all;
}

std::shared_ptr<Scenario const> read_exhibit(FoundExhibit const& found, bool with_fix)
{
    ScenarioText text{found.file, {}};
    GalleryScenario const* const carried = found.in_gallery ? find_in_gallery(found.file) : nullptr;
    text.text = carried == nullptr ? find_scenario(found.file).text : std::string{carried->text};
    kafka::ReadOptions options;
    options.exhibit = found.exhibit.name;
    options.with_fix = with_fix;
    options.set = found.set;
    kafka::ReadResult read = read_text(text, options);
    if (read.has_errors())
        throw unreadable(found.file, read.diagnostics);
    return std::make_shared<Scenario const>(std::move(read.variants.front()));
}

std::string flaw_text(FoundExhibit const& found)
{
    Exhibit const& exhibit = found.exhibit;
    std::string const where =
        exhibit.topic.empty() ? "" : fmt::format(" of topic {}", exhibit.topic);
    std::string const instead =
        found.fixed.empty() ? "" : fmt::format(" instead of {}", found.fixed);
    return fmt::format("{}{} {}{}", exhibit.changed, where, exhibit.value, instead);
}

std::string mended_in(Exhibit const& exhibit)
{
    if (exhibit.flaw != Exhibit::Flaw::protocol)
        return {};
    kafka::Switch const& known = *kafka::find_switch(exhibit.changed);
    auto const has_flaw = [&](kafka::KafkaVersion version) {
        std::size_t const value = known.get(kafka::default_switches(version));
        return fmt::format("\"{}\"", known.values[value].name) == exhibit.value;
    };
    std::vector<kafka::KafkaVersion> const& versions = kafka::simulated_versions();
    auto const first = std::find_if_not(versions.begin(), versions.end(), has_flaw);
    return first == versions.end()     ? "open"
           : first == versions.begin() ? "before " + kafka::to_string(*first)
                                       : kafka::to_string(*first);
}

namespace {

// Of a switch: what is done under this value, given as JSON.
std::string_view rule_of(Exhibit const& exhibit, std::string_view value)
{
    if (exhibit.flaw != Exhibit::Flaw::protocol)
        return {};
    for (kafka::SwitchValue const& each : kafka::find_switch(exhibit.changed)->values)
        if (fmt::format("\"{}\"", each.name) == value)
            return each.rule;
    return {};
}

}  // namespace

std::string_view flawed_rule(Exhibit const& exhibit) { return rule_of(exhibit, exhibit.value); }

std::string_view fixed_rule(FoundExhibit const& found)
{
    return rule_of(found.exhibit, found.fixed);
}

}  // namespace odradek::cli
