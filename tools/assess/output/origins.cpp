#include "tools/assess/output/origins.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/words/listed.h"
#include "sim/trace/one_line.h"
#include "tools/assess/findings/result_output.h"
#include "tools/assess/output/reasons.h"
#include "tools/assess/output/sentences.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/results/violation_causes.h"
#include "tools/import/input/input_error.h"

namespace odradek::cli::assess {

namespace {

constexpr std::size_t max_listed_places = 3;

std::string placed_change_text(SafeSetting const& change, importer::Placement const& placement)
{
    std::vector<std::string> places;
    for (importer::Site const& site : placement.sites)
        places.push_back(importer::place_of(site.origin));
    importer::Site const site =
        placement.sites.empty() ? importer::Site{} : placement.sites.front();
    std::string const name = site.spelling.empty() ? change.key : site.spelling;
    std::string const owner = fmt::format(
        "{}{}", placement.is_broker_default ? "the cluster, the default of " : "", change.place);
    std::string const where =
        places.empty()
            ? ""
            : fmt::format(" ({})", kafka::words::listed(places, max_listed_places, " and "));
    auto const& [pointer, from, to] = placement.change;
    if (site.container)
        return fmt::format("add {}={} for {}{}", name, to, owner, where);
    std::string const stated = from.empty() ? name : name + "=" + from;
    return change.replacement.empty()
               ? fmt::format("remove {} of {}{}", stated, owner, where)
               : fmt::format("change {} of {}{} to {}{}", stated, owner,
                             placement.is_broker_default ? "," : "", to, where);
}

// The changes that need more than the patch, by their reason.
std::vector<std::string> manual_notes(Patch const& patch)
{
    constexpr std::size_t max_changes = 8;
    std::vector<std::pair<std::string, std::vector<std::string>>> reasons;
    std::set<std::string> operations;
    for (auto const& [setting, placement] : patch.changes) {
        if (placement.obstacle.empty()) {
            operations.insert(setting.operation);
            continue;
        }
        auto known = std::ranges::find_if(reasons, [reason = placement.obstacle](auto const& one) {
            return one.first == reason;
        });
        if (known == reasons.end())
            known = reasons.insert(known, {placement.obstacle, {}});
        known->second.push_back(placed_change_text(setting, placement));
    }
    std::vector<std::string> notes;
    notes.reserve(reasons.size() + 1);
    for (auto const& [reason, changes] : reasons)
        notes.push_back(fmt::format("By hand, because {}: {}.", reason,
                                    kafka::words::listed(changes, max_changes, ", and ")));
    operations.erase("");
    if (!operations.empty())
        notes.push_back(fmt::format("Beside the patch, {}.", fmt::join(operations, "; ")));
    return notes;
}

std::string patched_result_text(Assessment const& result)
{
    if (result.is_stopped)
        return "The patched files were not assessed before the stop.";
    if (result.exit_code() == ExitCode::held)
        return (result.options.only.empty() ? "The patched files pass."
                                            : "The patched files pass the selected rows.") +
               remaining_risks_text(result.findings);
    std::map<std::string, std::vector<std::string>> rows;
    for (std::size_t row = 0; row < result.rows.size(); ++row)
        if (RowResult const found = row_result(result, row);
            found == RowResult::fails || found == RowResult::undecided)
            rows[result.rows[row].runs == 0 ? result.rows[row].gap : row_reason(result, row)]
                .emplace_back(result.rows[row].failure->name);
    for (HeadroomRow const& row : result.headroom)
        if (row.result == HeadroomRow::Result::failed)
            rows[row.text].emplace_back(headroom_name);
    std::vector<std::string> parts;
    if (result.internal_error)
        parts.emplace_back("a run met a bug in Odradek");
    for (auto const& [reason, names] : rows)
        parts.push_back(fmt::format(
            "in {}, {}", kafka::words::listed(names, max_listed_places, " and "), reason));
    return fmt::format("The patched files {}: {}.{}",
                       result.exit_code() == ExitCode::violated ? "still fail" : "are in doubt",
                       fmt::join(parts, "; "), remaining_risks_text(result.findings));
}

// The scenario's comments mark no item of a list, such as a step that commits offsets.
std::map<std::string, std::string> all_assumptions(Output const& output)
{
    std::map<std::string, std::string> reasons = output.result.file.assumptions.reasons;
    if (output.sources)
        for (auto const& entry : assumptions_in(output.sources->scenario))
            if (entry.first.starts_with("/timeline/") || entry.first.starts_with("/quotas/"))
                reasons.insert(entry);
    return reasons;
}

// The values that a remedy changes, or that enable the cause of a finding.
std::set<std::string> deciding_pointers(Assessment const& result)
{
    std::set<std::string> pointers;
    for (Remedy const& remedy : result.remedies)
        for (auto const* changes : {&remedy.changes, &remedy.alternative})
            for (SafeSetting const& change : *changes)
                pointers.insert(change.pointer);
    for (Finding const& finding : result.findings) {
        kafka::explain::Cause const* const cause = cause_of(finding.harm);
        if (cause != nullptr && is_known_bug(*finding.harm.attribution))
            pointers.insert("/run/kafka");
        for (SafeSetting const& setting : finding.settings)
            pointers.insert(setting.pointer);
        // A failure without a cause or a remedy can be due to any difference from the control.
        for (SafeSetting const& setting : result.unusual)
            if (cause != nullptr ? kafka::lists_name(cause->settings, setting.key)
                                 : finding.status == Status::fails && !finding.remedy)
                pointers.insert(setting.pointer);
    }
    return pointers;
}

// Keeps the innermost mark above each deciding value.
std::map<std::string, std::string>
deciding_assumptions(Assessment const& result, std::map<std::string, std::string> const& all)
{
    std::map<std::string, std::string> deciding;
    for (std::string pointer : deciding_pointers(result)) {
        while (!pointer.empty() && !all.contains(pointer))
            pointer.resize(pointer.rfind('/'));
        // The mark on all workloads describes only their records.
        if (!pointer.empty() && pointer != "/workloads")
            deciding.insert(*all.find(pointer));
    }
    return deciding;
}

}  // namespace

std::string imported_change_text(Output const& output, SafeSetting const& change)
{
    if (!output.sources)
        return "";
    importer::Placement const placement = place_change(*output.sources, change);
    return placement.sites.empty() ? "" : placed_change_text(change, placement);
}

std::string apply_command(Patch const& patch)
{
    return patch.folder.empty()
               ? "git apply --unidiff-zero " + shell_word(patch.file)
               : fmt::format("git -C {} apply --unidiff-zero {}", shell_word(patch.folder),
                             shell_word(std::filesystem::absolute(patch.file).string()));
}

std::vector<std::string> patch_notes(Output const& output)
{
    if (!output.patch)
        return {};
    Patch const& patch = *output.patch;
    std::vector<std::string> notes;
    if (!patch.error.empty())
        return {"No patch was written, because the patched files cannot be imported: " +
                patch.error + "."};
    notes.push_back(patch.result ? patched_result_text(*patch.result)
                                 : "No patch can make any of these changes.");
    std::ranges::move(manual_notes(patch), std::back_inserter(notes));
    if (std::ssize(output.sources->facts.nodes) < output.result.file.cluster.brokers.count &&
        std::ranges::any_of(patch.changes, [](PlacedChange const& change) {
            return change.placement.obstacle.empty() &&
                   (change.placement.is_broker_default ||
                    change.setting.pointer.starts_with("/cluster/"));
        }))
        notes.emplace_back(
            "By hand, also change the servers whose files are not among the inputs.");
    return notes;
}

std::string patch_file_text(Output const& output)
{
    std::string text =
        "# This patch has no context lines. Apply it once, with git apply --unidiff-zero.\n";
    for (std::string const& note : patch_notes(output))
        text += "# " + sim::one_line(note) + "\n";
    return text + output.patch->diff;
}

std::vector<std::string> assumption_notes(Output const& output, bool verbose)
{
    constexpr std::size_t max_values = 12;  // For one reason; the defaults of an old chart fit.
    std::map<std::string, std::string> const all = all_assumptions(output);
    std::map<std::string, std::string> const shown =
        verbose ? all : deciding_assumptions(output.result, all);
    std::map<std::string, std::vector<std::string>> by_reason;
    for (auto const& [pointer, reason] : shown) {
        std::string const value = output.literal_at(pointer);
        by_reason[reason].push_back(pointer.substr(1) + (value.empty() ? "" : "=" + value));
    }
    std::vector<std::string> parts;
    parts.reserve(by_reason.size());
    for (auto const& [reason, values] : by_reason)
        parts.push_back(fmt::format("{} ({})", kafka::words::listed(values, max_values), reason));
    std::ranges::sort(parts);
    if (std::size_t const rest = all.size() - shown.size(); rest != 0)
        parts.push_back(counted(rest, shown.empty() ? "value" : "other value") +
                        ", which -v lists");
    std::vector<std::string> notes;
    if (!parts.empty())
        notes.push_back(fmt::format("Assumed: {}.", fmt::join(parts, "; ")));
    if (!output.differences.empty())
        notes.push_back(
            fmt::format("Unlike the real cluster: {}.", fmt::join(output.differences, "; ")));
    return notes;
}

void add_origin_members(nlohmann::ordered_json& json, importer::Placement const& placement)
{
    using Ordered = nlohmann::ordered_json;
    Ordered& sites = json["sites"] = Ordered::array();
    for (importer::Site const& site : placement.sites)
        sites.push_back({{"file", site.origin.file},
                         {"line", site.origin.line},
                         {"spelling", null_if_empty(site.spelling)},
                         {"missing", site.container.has_value()}});
    json["obstacle"] = null_if_empty(placement.obstacle);
    json["location"] = placement.sites.empty()
                           ? Ordered()
                           : Ordered(importer::place_of(placement.sites.front().origin));
}

nlohmann::ordered_json assumptions_json(Output const& output)
{
    using Ordered = nlohmann::ordered_json;
    Ordered list = Ordered::array();
    for (auto const& [pointer, reason] : all_assumptions(output)) {
        std::string const value = output.literal_at(pointer);
        list.push_back({{"pointer", pointer}, {"value", null_if_empty(value)}, {"reason", reason}});
    }
    return list;
}

}  // namespace odradek::cli::assess
