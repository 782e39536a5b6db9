// `odradek invariants`: lists and explains the invariants of model/base/catalog/laws.h.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/catalog/laws.h"
#include "model/base/catalog/vocabulary.h"
#include "model/base/text/spelling.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/exhibits.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct InvariantsArguments : OutputArguments {
    std::string name;
};

struct CheckMode {
    kafka::Law::Judged mode;
    char const* key;
    char const* text;
};

constexpr CheckMode check_modes[] = {
    {kafka::Law::Judged::always, "default", "by default"},
    {kafka::Law::Judged::on_request, "on-request", "on request (not a Kafka guarantee)"},
    {kafka::Law::Judged::with_programs, "programs", "only in runs with programs (`odradek test`)"},
    {kafka::Law::Judged::with_tiering, "tiered-storage", "in runs with tiered storage"},
    {kafka::Law::Judged::with_share_groups, "share-groups", "in runs with share groups"},
    {kafka::Law::Judged::with_replica_moves, "replica-moves", "in runs with replica moves"},
    {kafka::Law::Judged::with_security, "security", "in runs with TLS or SASL"},
    {kafka::Law::Judged::in_histories, "histories", "only in client histories (`odradek check`)"},
};

CheckMode const& check_mode(kafka::Law const& invariant)
{
    return *std::find_if(std::begin(check_modes), std::end(check_modes),
                         [&](CheckMode const& entry) { return entry.mode == invariant.judged; });
}

bool is_liveness(kafka::Law const& invariant)
{
    return invariant.kind == sim::PropertyKind::eventually;
}

// The value of a scenario's `expect` that allows violations; empty if runs never check it.
std::string expect_to_allow(kafka::Law const& invariant)
{
    return invariant.is_judged_in_runs()
               ? fmt::format(R"({{"allow": [{{"violation": "{}", "because": "REASON"}}]}})",
                             invariant.name)
               : "";
}

std::string expect_to_enable(kafka::Law const& invariant)
{
    return invariant.judged == kafka::Law::Judged::on_request
               ? fmt::format(R"({{"invariants": ["all", "{}"]}})", invariant.name)
               : "";
}

std::vector<std::string> violating_exhibits(kafka::Law const& invariant,
                                            std::vector<FoundExhibit> const& exhibits)
{
    std::vector<std::string> names;
    for (FoundExhibit const& found : exhibits)
        for (std::string const& violated : found.exhibit.judges)
            if (violated == invariant.name)
                names.push_back(found.exhibit.name);
    return names;
}

kafka::Law const& need_invariant(std::string const& name)
{
    std::vector<std::string_view> names;
    for (kafka::Law const& invariant : kafka::laws) {
        if (invariant.name == name)
            return invariant;
        names.push_back(invariant.name);
    }
    // Results print these names next to those of invariants.
    if (auto const* const state = kafka::find_word(kafka::known_final_states(), name))
        throw usage_error(name + " is a final state, not an invariant",
                          fmt::format("it means: {}", state->doc));
    if (auto const* const notice = kafka::find_word(kafka::known_notices(), name))
        throw usage_error(name + " is a notice, not an invariant",
                          fmt::format("it means: {}", notice->doc));
    std::string const hint = kafka::did_you_mean(kafka::nearest_names(name, names));
    throw usage_error(fmt::format("unknown invariant \"{}\"", name),
                      hint.empty() ? "`odradek invariants` lists all invariants" : hint);
}

std::string invariant_list()
{
    constexpr std::size_t margin = 36;
    std::string text;
    for (CheckMode const& mode : check_modes) {
        text += fmt::format("Checked {}:\n", mode.text);
        for (kafka::Law const& invariant : kafka::laws)
            if (invariant.judged == mode.mode)
                text += paragraph(fmt::format("  {} ", invariant.name), margin,
                                  std::string{invariant.sentence} +
                                      (is_liveness(invariant) ? " (liveness)" : ""));
        text += "\n";
    }
    return text + "Liveness invariants must hold by the end of the run, after all faults heal.\n"
                  "The others are safety invariants, which must never be violated.\n"
                  "Run `odradek invariants NAME` to see how to allow, enable or reproduce one.\n";
}

std::string invariant_details(kafka::Law const& invariant)
{
    constexpr std::size_t margin = 12;
    std::string text =
        fmt::format("{}\n{}\n", invariant.name, paragraph("  ", 2, invariant.sentence)) +
        paragraph("  kind", margin,
                  is_liveness(invariant)
                      ? "liveness: must hold by the end of the run, after all faults heal"
                      : "safety: must never be violated") +
        paragraph("  checked", margin, check_mode(invariant).text);
    std::vector<std::string> const exhibits = violating_exhibits(invariant, gallery_exhibits());
    if (!exhibits.empty())
        text += paragraph("  exhibits", margin, fmt::format("{}", fmt::join(exhibits, ", ")));
    if (std::string const expect = expect_to_enable(invariant); !expect.empty())
        text += "\nTo enable it, add to the scenario:\n  \"expect\": " + expect + "\n";
    if (std::string const expect = expect_to_allow(invariant); !expect.empty())
        text += "\nTo allow violations, add to the scenario:\n  \"expect\": " + expect + "\n";
    if (!exhibits.empty())
        text += "\nTo reproduce a bug that it detects:\n  odradek museum run " + exhibits[0] + "\n";
    return text;
}

// `only` is null for all invariants.
std::string invariants_json(kafka::Law const* only)
{
    auto const parsed = [](std::string const& text) {
        return text.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json::parse(text);
    };
    std::vector<FoundExhibit> const exhibits = gallery_exhibits();
    nlohmann::ordered_json json;
    json["schema"] = "odradek/invariants/1";
    for (kafka::Law const& invariant : kafka::laws) {
        if (only != nullptr && only != &invariant)
            continue;
        nlohmann::ordered_json entry;
        entry["name"] = invariant.name;
        entry["statement"] = invariant.sentence;
        entry["kind"] = is_liveness(invariant) ? "liveness" : "safety";
        entry["checked"] = check_mode(invariant).key;
        entry["expectToEnable"] = parsed(expect_to_enable(invariant));
        entry["expectToAllow"] = parsed(expect_to_allow(invariant));
        entry["exhibits"] = violating_exhibits(invariant, exhibits);
        json["invariants"].push_back(std::move(entry));
    }
    return dump(json);
}

ExitCode print_invariants(InvariantsArguments const& arguments)
{
    kafka::Law const* const only =
        arguments.name.empty() ? nullptr : &need_invariant(arguments.name);
    fmt::print("{}", is_json(arguments.format) ? invariants_json(only)
                     : only != nullptr         ? invariant_details(*only)
                                               : invariant_list());
    return ExitCode::held;
}

void invariants_options(Options& options, InvariantsArguments& a)
{
    options.value("NAME", a.name, "NAME", "Explain this invariant. Omit it to list all of them.");
    options.format(a);
}

}  // namespace

Subcommand invariants_verb()
{
    return {invariants_options, print_invariants,
            "Examples:\n"
            "  odradek invariants\n"
            "  odradek invariants lost-write\n"};
}

}  // namespace odradek::cli
