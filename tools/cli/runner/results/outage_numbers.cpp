#include "tools/cli/runner/results/outage_numbers.h"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/words/name.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/table.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;
using kafka::AvailabilityResult;
using kafka::OutageResult;
using kafka::words::brief;

Json spells_json(OutageResult::Spells const& spells)
{
    return {{"count", spells.count}, {"longestNs", spells.longest.ns}, {"allNs", spells.all.ns}};
}

void add_kinds(Json& json, OutageResult const& outages)
{
    json["leaderless"] = spells_json(outages.leaderless);
    json["underMinIsr"] = spells_json(outages.under_min_isr);
    json["unwritable"] = spells_json(outages.unwritable);
}

// "9.104 s" or "12.300 ms". Durations below 1 ms are too short to matter.
std::string spell_text(sim::Duration time)
{
    return time < sim::Duration{1'000'000} ? "below 1 ms" : brief(time);
}

// For example, "not writable 9.104 s". Omits the kinds of outage that did not occur.
std::string kinds_text(OutageResult const& outages)
{
    std::string text;
    auto const add = [&](char const* label, OutageResult::Spells const& spells) {
        if (spells.longest != sim::Duration{})
            text +=
                fmt::format("{}{} {}", text.empty() ? "" : ", ", label, spell_text(spells.longest));
    };
    add("not writable", outages.unwritable);
    add("no leader", outages.leaderless);
    add("below min.insync.replicas", outages.under_min_isr);
    return text.empty() ? "no outage" : text;
}

std::string fault_line(AvailabilityResult::OfFault const& fault)
{
    std::string label = fault.what.empty() ? "without a fault" : sim::one_line(fault.what);
    if (fault.times > 1)
        label += fmt::format(", {} times", fault.times);
    return fmt::format("      {}, starting at {}: {}; {}\n", label,
                       brief(fault.first - sim::Instant{}), kinds_text(fault.outages),
                       counted(fault.partitions, "partition"));
}

std::string faults_text(AvailabilityResult const& availability, bool verbose)
{
    constexpr std::size_t max_shown = 5;
    std::vector<AvailabilityResult::OfFault> faults = availability.faults;
    std::stable_sort(faults.begin(), faults.end(), [](auto const& a, auto const& b) {
        return a.outages.unwritable.longest > b.outages.unwritable.longest;
    });
    std::string text;
    for (std::size_t i = 0; i < faults.size() && (verbose || i < max_shown); ++i)
        text += fault_line(faults[i]);
    if (faults.size() > max_shown && !verbose)
        text += fmt::format("      {} more with shorter outages (-v lists them)\n",
                            faults.size() - max_shown);
    return text;
}

std::string partitions_text(AvailabilityResult const& availability)
{
    using Is = TableColumn::Is;
    Table table;
    table.columns = {{"partition", "partition", Is::text},
                     {"no leader", "leaderless", Is::time},
                     {"below min.isr", "underMinIsr", Is::time},
                     {"not writable", "unwritable", Is::time}};
    // Partitions whose times agree to a tenth of a second share the row of the first.
    std::map<std::array<std::int64_t, 3>, std::pair<std::size_t, std::size_t>> equal_rows;
    for (auto const& [name, outages] : availability.partitions) {
        auto const tenths = [](OutageResult::Spells const& spells) {
            return spells.longest.ms() / 100;
        };
        auto& [row, count] = equal_rows[{tenths(outages.leaderless), tenths(outages.under_min_isr),
                                         tenths(outages.unwritable)}];
        if (count++ != 0)
            continue;
        row = table.rows.size();
        table.rows.push_back({{name, outages.leaderless.longest.ns,
                               outages.under_min_isr.longest.ns, outages.unwritable.longest.ns}});
    }
    for (auto const& [times, equal] : equal_rows)
        if (equal.second > 1)
            std::get<std::string>(table.rows[equal.first].cells.front()) +=
                fmt::format(" and {} more", equal.second - 1);
    return "\n" + table_text(table);
}

}  // namespace

std::string outages_text(std::vector<RunRecord const*> const& runs, bool verbose)
{
    OutageResult longest;
    for (RunRecord const* run : runs) {
        OutageResult const& outages = run->result.availability.outages;
        for (auto const kind :
             {&OutageResult::leaderless, &OutageResult::under_min_isr, &OutageResult::unwritable})
            (longest.*kind).longest = std::max((longest.*kind).longest, (outages.*kind).longest);
    }
    if (std::max({longest.leaderless.longest, longest.under_min_isr.longest,
                  longest.unwritable.longest}) == sim::Duration{})
        return {};
    std::string text = fmt::format("    longest partition outages: {}\n", kinds_text(longest));
    if (runs.size() != 1)
        return text;
    AvailabilityResult const& availability = runs.front()->result.availability;
    text += faults_text(availability, verbose);
    return verbose && !availability.partitions.empty() ? text + partitions_text(availability)
                                                       : text;
}

Json outages_json(AvailabilityResult const& availability)
{
    Json json;
    add_kinds(json, availability.outages);
    json["faults"] = Json::array();
    for (AvailabilityResult::OfFault const& fault : availability.faults) {
        Json entry{{"what", fault.what},
                   {"chaos", fault.chaos},
                   {"times", fault.times},
                   {"firstNs", fault.first.ns},
                   {"partitions", fault.partitions}};
        add_kinds(entry, fault.outages);
        json["faults"].push_back(std::move(entry));
    }
    json["partitions"] = Json::array();
    for (AvailabilityResult::OfPartition const& partition : availability.partitions) {
        Json entry{{"name", partition.name}};
        add_kinds(entry, partition.outages);
        json["partitions"].push_back(std::move(entry));
    }
    return json;
}

}  // namespace odradek::cli
