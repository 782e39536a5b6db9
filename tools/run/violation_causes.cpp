#include "tools/run/violation_causes.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/terminal/signals.h"
#include "tools/text/paragraph.h"

namespace odradek::cli {

using kafka::explain::Attribution;

namespace {

// An entry for `expect.allow`.
nlohmann::ordered_json allow_entry(Attribution const& found)
{
    return {{"violation", found.invariant},
            {"because", found.cause.ticket.empty() ? found.cause.name : found.cause.ticket}};
}

}  // namespace

bool is_known_bug(Attribution const& found)
{
    return found.cause.kind == kafka::explain::Cause::Kind::known_bug;
}

std::string_view category_name(kafka::explain::Cause const& cause)
{
    using Kind = kafka::explain::Cause::Kind;
    if (cause.kind == Kind::known_bug)
        return "known-bug";
    return cause.kind == Kind::setting ? "setting" : "design";
}

std::string cause_title(Attribution const& found)
{
    auto const& cause = found.cause;
    if (!is_known_bug(found))
        return fmt::format("{}, by Kafka's design", cause.name);
    return fmt::format("known Kafka bug {} ({}; {})", cause.name,
                       cause.ticket.empty() ? "no ticket found" : cause.ticket,
                       cause.fixed_in.empty()
                           ? "no release has a fix"
                           : (cause.fixed_in.starts_with("before") ? "fixed " : "fixed in ") +
                                 cause.fixed_in);
}

std::string allow_text(Attribution const& found) { return allow_entry(found).dump(); }

Attributions causes_of(kafka::explain::FailedRun const& run,
                       std::vector<std::string> const& invariants)
{
    Attributions found;
    RunRecord reruns;
    keep_failure(reruns, [&] {
        found = kafka::explain::attribute_violations(run, invariants,
                                                     [] { return interrupted_flag().load(); });
    });
    if (reruns.outcome == Outcome::broken)
        fmt::print(stderr, "warning: the search for causes failed for seed {}: {}\n", run.seed,
                   reruns.error);
    return found;
}

void name_causes(RunRecord& record, kafka::explain::FailedRun const& run)
{
    std::vector<bool> const& expected = record.result.expected;
    if (record.causes || std::find(expected.begin(), expected.end(), false) == expected.end())
        return;
    std::vector<std::string> invariants;
    for (kafka::check::Violation const& violation : record.result.violations)
        invariants.push_back(violation.name);
    record.causes = causes_of(run, invariants);
}

Attribution const* find_cause(Attributions const& all, std::string const& invariant,
                              std::string const& partition)
{
    auto const found = std::find_if(all.begin(), all.end(), [&](Attribution const& each) {
        return each.invariant == invariant && each.partition == partition;
    });
    return found != all.end() ? &*found : nullptr;
}

Attribution const* find_cause(RunRecord const& record, std::size_t violation)
{
    if (!record.causes || violation >= record.violation_partitions.size())
        return nullptr;
    return find_cause(*record.causes, record.result.violations[violation].name,
                      record.violation_partitions[violation]);
}

std::string cause_lines(Attribution const& found, bool expected, bool repeated)
{
    std::string text =
        repeated ? fmt::format("    cause: {}, as above\n", found.cause.name)
                 : paragraph("    cause:", 6, cause_title(found)) +
                       paragraph("      ", 6, found.cause.summary) +
                       paragraph("      evidence:", 8, sim::one_line(found.cause.evidence));
    if (!expected)
        text +=
            fmt::format("      to allow it, add to expect.allow:\n        {}\n", allow_text(found));
    return text;
}

std::string cause_sentences(Attribution const& found, bool expected)
{
    return fmt::format("Cause: {}. {} Evidence: {}.{}", cause_title(found), found.cause.summary,
                       found.cause.evidence,
                       expected ? "" : " To allow it, add to expect.allow: " + allow_text(found));
}

nlohmann::ordered_json cause_json(Attribution const& found)
{
    auto const or_null = [](std::string const& text) {
        return text.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(text);
    };
    return {{"kind", is_known_bug(found) ? "known-bug" : "design"},
            {"category", category_name(found.cause)},
            {"name", found.cause.name},
            {"summary", found.cause.summary},
            {"ticket", or_null(found.cause.ticket)},
            {"fixedIn", or_null(found.cause.fixed_in)},
            {"evidence", found.cause.evidence},
            {"allow", allow_entry(found)}};
}

}  // namespace odradek::cli
