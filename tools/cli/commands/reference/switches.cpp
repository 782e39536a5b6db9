// `odradek switches [NAME]`: the protocol rules that a scenario can turn back, which version of
// Kafka has them, who notices, and which exhibits show it.
#include "model/base/switches/switches.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <optional>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/text/spelling.h"
#include "model/base/versions/version.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/exhibits.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct SwitchesArguments : OutputArguments {
    std::string word;  // KEY, SHELL or VERB.
    std::string kafka;
};

using Json = nlohmann::ordered_json;
using kafka::KafkaVersion;
using kafka::Switch;
using kafka::SwitchValue;

using ExhibitsBySwitch = std::map<std::string, std::vector<FoundExhibit>, std::less<>>;

ExhibitsBySwitch exhibits_by_switch()
{
    ExhibitsBySwitch all;
    for (FoundExhibit& found : gallery_exhibits())
        if (found.exhibit.flaw == kafka::Exhibit::Flaw::protocol)
            all[found.exhibit.changed].push_back(std::move(found));
    return all;
}

SwitchValue const& default_in(Switch const& each, KafkaVersion version)
{
    return each.values[each.get(kafka::default_switches(version))];
}

// "on", or "off in 3.9, on in 4.0 and 4.1".
std::string defaults_text(Switch const& each)
{
    std::vector<std::pair<std::string_view, std::vector<std::string>>> groups;
    for (KafkaVersion const version : kafka::simulated_versions()) {
        std::string_view const value = default_in(each, version).name;
        if (groups.empty() || groups.back().first != value)
            groups.push_back({value, {}});
        groups.back().second.push_back(kafka::to_string(version));
    }
    if (groups.size() == 1)
        return std::string{groups.front().first};
    std::string text;
    for (auto const& [value, versions] : groups) {
        text += fmt::format("{}{} in ", text.empty() ? "" : ", ", value);
        for (std::size_t i = 0; i < versions.size(); ++i)
            text += fmt::format("{}{}",
                                i == 0                     ? ""
                                : i + 1 == versions.size() ? " and "
                                                           : ", ",
                                versions[i]);
    }
    return text;
}

std::vector<FoundExhibit> const& exhibits_of(Switch const& each, ExhibitsBySwitch const& exhibits)
{
    static std::vector<FoundExhibit> const none;
    auto const found = exhibits.find(each.name);
    return found == exhibits.end() ? none : found->second;
}

std::string names_of(std::vector<FoundExhibit> const& exhibits)
{
    std::string text;
    for (FoundExhibit const& found : exhibits)
        text += (text.empty() ? "" : ", ") + found.exhibit.name;
    return text;
}

// One column a version. A name that is too long for one stands over all of them.
std::string version_table(std::vector<Switch> const& switches,
                          std::vector<KafkaVersion> const& versions)
{
    constexpr std::size_t column = 5;
    std::size_t const all = column * versions.size();
    TextRows rows;
    auto const add_row = [&](std::string_view name, std::string const& cells,
                             std::string_view last) {
        rows.push_back({std::string{name}, fmt::format("{:<{}}{}", cells, all, last)});
    };
    std::string cells;
    for (KafkaVersion const version : versions)
        cells += fmt::format("{:<{}}", kafka::to_string(version), column);
    add_row("switch", cells, "Kafka source");
    for (Switch const& each : switches) {
        cells.clear();
        bool fits = true;
        for (KafkaVersion const version : versions) {
            std::string_view const value = default_in(each, version).name;
            fits &= value.size() < column;
            cells += fmt::format("{:<{}}", value, column);
        }
        add_row(each.name,
                fits                   ? cells
                : versions.size() == 1 ? fmt::format("{} ", default_in(each, versions[0]).name)
                                       : defaults_text(each) + " ",
                each.read_in);
    }
    return aligned_text(rows, "l", 0);
}

Json json_of(Switch const& each, std::vector<FoundExhibit> const& exhibits)
{
    Json json{
        {"name", each.name}, {"doc", each.doc}, {"judge", each.judge}, {"readIn", each.read_in}};
    for (SwitchValue const& value : each.values)
        json["values"].push_back({{"name", value.name},
                                  {"source", value.source},
                                  {"rule", value.rule},
                                  {"simulated", value.simulated}});
    for (KafkaVersion const version : kafka::simulated_versions())
        json["defaults"][kafka::to_string(version)] = default_in(each, version).name;
    json["exhibits"] = Json::array();
    for (FoundExhibit const& found : exhibits)
        json["exhibits"].push_back({{"name", found.exhibit.name},
                                    {"value", Json::parse(found.exhibit.value)},
                                    {"file", found.file}});
    return json;
}

std::string in_full(Switch const& each, std::vector<FoundExhibit> const& exhibits,
                    std::optional<KafkaVersion> version)
{
    std::string text = fmt::format("{}\n", each.name) + paragraph("  ", 2, each.doc);
    for (SwitchValue const& value : each.values)
        text += paragraph(fmt::format("  {} ({}{}):", value.name, value.source,
                                      value.simulated ? "" : ", not simulated yet"),
                          6, value.rule);
    std::string const defaults =
        version ? std::string{default_in(each, *version).name} : defaults_text(each);
    bool const one = !version && defaults.find(' ') == std::string::npos;
    text += paragraph("  default ", 10, defaults + (one ? ", in every version" : ""));
    text += paragraph("  source  ", 10, each.read_in);
    text += paragraph("  effect  ", 10, each.judge);
    if (!exhibits.empty())
        text += paragraph("  exhibit ", 10, names_of(exhibits));
    return text;
}

std::string switch_row(Switch const& each, std::vector<FoundExhibit> const& exhibits,
                       std::optional<KafkaVersion> version,
                       std::vector<KafkaVersion> const& versions)
{
    std::string text =
        fmt::format("{}\t{}\t{}\t{}\t{}", each.name, each.values.back().source,
                    version ? std::string{default_in(each, *version).name} : defaults_text(each),
                    names_of(exhibits), each.read_in);
    for (KafkaVersion const one : versions)
        text += fmt::format("\t{}", default_in(each, one).name);
    return text + "\n";
}

std::optional<KafkaVersion> version_of(SwitchesArguments const& arguments)
{
    if (arguments.kafka.empty())
        return std::nullopt;
    std::vector<std::string> names;
    for (KafkaVersion version : kafka::simulated_versions())
        names.push_back(kafka::to_string(version));
    choose("--kafka", arguments.kafka, {names.begin(), names.end()});
    return kafka::parse_kafka_version(arguments.kafka);
}

std::vector<Switch> chosen_switches(std::string const& name)
{
    if (name.empty())
        return kafka::all_switches();
    if (Switch const* found = kafka::find_switch(name))
        return {*found};
    std::vector<std::string_view> names;
    for (Switch const& each : kafka::all_switches())
        names.push_back(each.name);
    std::string const hint = kafka::did_you_mean(kafka::nearest_names(name, names));
    throw usage_error(fmt::format("unknown switch \"{}\"", name),
                      hint.empty() ? "`odradek switches` lists all switches" : hint);
}

}  // namespace

static ExitCode switches(SwitchesArguments const& arguments)
{
    Format const format = read_format(arguments.format);
    std::optional<KafkaVersion> const version = version_of(arguments);
    std::vector<Switch> const chosen = chosen_switches(arguments.word);
    ExhibitsBySwitch const exhibits = exhibits_by_switch();
    Json json{{"schema", "odradek/switches/1"}, {"switches", Json::array()}};
    std::vector<KafkaVersion> const versions =
        version ? std::vector{*version} : kafka::simulated_versions();
    std::string text;
    if (format == Format::tsv) {
        text = "switch\tsource\tdefault\texhibits\tread in";
        for (KafkaVersion const each : versions)
            text += "\t" + kafka::to_string(each);
        text += "\n";
    } else if (format == Format::text && arguments.word.empty()) {
        fmt::print("{}", version_table(chosen, versions));
        return ExitCode::held;
    }
    for (Switch const& each : chosen) {
        std::vector<FoundExhibit> const& shown = exhibits_of(each, exhibits);
        if (format == Format::json)
            json["switches"].push_back(json_of(each, shown));
        else if (format == Format::tsv)
            text += switch_row(each, shown, version, versions);
        else
            text += in_full(each, shown, version);
    }
    fmt::print("{}", format == Format::json ? dump(json) : text);
    return ExitCode::held;
}

static void switches_options(Options& options, SwitchesArguments& a)
{
    options.value("NAME", a.word, "NAME",
                  "Describe this switch. Omit it to list all switches with their defaults in each "
                  "Kafka version.");
    options.value("--kafka", a.kafka, "VERSION", "Show only the defaults of this Kafka version.");
    options.format(a, "text|json|tsv");
}

Subcommand switches_verb() { return {switches_options, switches}; }

}  // namespace odradek::cli
