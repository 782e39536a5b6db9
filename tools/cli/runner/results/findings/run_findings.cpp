#include "tools/cli/runner/results/findings/run_findings.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include <fmt/format.h>

namespace odradek::cli {

kafka::Findings findings_of(RunRecord const& run)
{
    auto findings = std::ranges::to<kafka::Findings>(
        std::views::filter(run.result.findings, &kafka::Finding::is_problem));
    for (kafka::Finding& finding : findings)
        if (!finding.attribution && !finding.cause.empty())
            kafka::explain::set_cause(finding, kafka::explain::named_cause(finding.cause));
    auto const add = [&](char const* name, std::string const& text) {
        findings
            .emplace_back(kafka::FindingKind::internal_error, kafka::Finding::Source::simulator,
                          name, text)
            .time = run.result.end;
    };
    if (run.outcome == Outcome::broken)
        add(internal_error_name, run.error);
    if (!run.divergence.empty())
        add(nondeterminism_name, run.divergence);
    return findings;
}

kafka::Findings explainable_findings(RunRecord const& run)
{
    kafka::Findings findings = findings_of(run);
    std::erase_if(findings, [](kafka::Finding const& finding) {
        return finding.source != kafka::Finding::Source::violation && !finding.is_expectation() &&
               !(finding.source == kafka::Finding::Source::balance && kafka::fails_run(finding));
    });
    return findings;
}

bool has_harm(RunRecord const& run)
{
    return run.outcome == Outcome::held &&
           std::ranges::any_of(run.result.findings, [](kafka::Finding const& finding) {
               return finding.is_measured() && !finding.is_harmless() && !finding.is_allowed();
           });
}

std::string finding_text(kafka::Finding const& finding)
{
    if (finding.is_harmless())
        return fmt::format("{} [harmless: {}]", finding.sentence(),
                           kafka::harmless_names.at(static_cast<std::size_t>(finding.harmless)));
    return finding.sentence() +
           (finding.acceptance == kafka::Acceptance::unchecked ? " [no invariant covers it]" : "");
}

std::optional<std::size_t> choose_finding(kafka::Findings const& all,
                                          std::vector<std::string> const& names,
                                          std::string const& wanted, bool is_limited_to_names)
{
    auto const index_of = [&](auto const found) {
        return found == all.end() ? std::nullopt
                                  : std::optional{static_cast<std::size_t>(found - all.begin())};
    };
    // A bound is named "produce.ack.latency p99 <= 15 s".
    auto const first_named = [&](std::string const& name) {
        return index_of(std::ranges::find_if(all, [&](kafka::Finding const& finding) {
            return finding.name == name || finding.name.starts_with(name + " ");
        }));
    };
    if (!wanted.empty()) {
        std::size_t number = 0;
        char const* const last = wanted.data() + wanted.size();
        auto const [end, error] = std::from_chars(wanted.data(), last, number);
        if (error != std::errc{} || end != last)
            return first_named(wanted);
        return number >= 1 && number <= all.size() ? std::optional{number - 1} : std::nullopt;
    }
    for (std::string const& name : names)
        if (auto const named = first_named(name))
            return named;
    if (is_limited_to_names)
        return std::nullopt;
    return index_of(std::ranges::max_element(all, {}, [](kafka::Finding const& finding) {
        return std::pair{!finding.is_allowed(), finding.because.size()};
    }));
}

}  // namespace odradek::cli
