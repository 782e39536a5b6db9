#include "tools/cli/runner/results/result_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/versions/version.h"
#include "sim/time.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/runner/results/cause_counts.h"
#include "tools/cli/runner/results/delays/delay_text.h"
#include "tools/cli/runner/results/group_numbers.h"
#include "tools/cli/runner/results/headline.h"
#include "tools/cli/runner/results/machines_table.h"
#include "tools/cli/runner/results/modes_table.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/result_numbers.h"
#include "tools/cli/runner/results/search_details.h"
#include "tools/cli/runner/results/section_output.h"
#include "tools/cli/runner/results/step_text.h"
#include "tools/cli/runner/results/summary_table.h"
#include "tools/cli/runner/results/symptoms/symptom_output.h"
#include "tools/cli/runner/results/variants_table.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

std::string variant_line(Report const& report, std::size_t v, std::size_t width, Paint const& paint)
{
    Variant const& variant = report.sweep->variants[v];
    std::vector<RunRecord const*> const runs = report.of_variant(v);
    std::string line = "  ";
    if (width != 0)
        line += fmt::format("{:<{}}  ", variant_text(variant), width);
    if (variant.seeds == 1 && runs.size() == 1) {
        std::string const more = remark(*runs.front());
        return line + run_word(report, *runs.front(), paint) + (more.empty() ? "" : "  " + more) +
               "\n";
    }
    return line + outcomes_text(runs, variant.seeds, paint) + "\n";
}

// What users of the cluster lost or waited for: before all details.
std::string headline(RunRecord const& run)
{
    std::string const text = report::headline_of(run);
    return text.empty() ? text : paragraph("  ", 2, sim::one_line(text));
}

std::string every_seed(Report const& report, Paint const& paint)
{
    std::string text;
    for (RunRecord const& run : report.runs) {
        std::string const name = variant_text(report.sweep->variants[run.variant]);
        std::string const more = remark(run);
        text += fmt::format("  {}{}seed {}  {}  digest {}{}\n", name, name.empty() ? "" : ", ",
                            run.seed, word(run, paint), run.result.digest,
                            more.empty() ? "" : "  " + more);
    }
    return text + "\n";
}

std::string explanations(Report const& report, bool verbose, Paint const& paint)
{
    std::string text;
    constexpr std::size_t failures_in_full = 5;
    std::size_t told = 0;
    std::size_t untold = 0;
    std::vector<bool> told_expected(report.sweep->variants.size(), false);
    for (RunRecord const& run : report.runs) {
        if (run.outcome == Outcome::held && run.divergence.empty())
            continue;
        bool const failed = has_failed(run);
        // What is expected is told once for each variant, as it is the lesson of the scenario.
        if (!verbose && (failed ? told >= failures_in_full : told_expected[run.variant])) {
            untold += failed;
            continue;
        }
        if (failed)
            ++told;
        else
            told_expected[run.variant] = true;
        Variant const& variant = report.sweep->variants[run.variant];
        std::string whose = variant_text(variant);
        if (variant.seeds > 1)
            whose += fmt::format("{}seed {}", whose.empty() ? "" : ", ", run.seed);
        text += explanation(run, whose.empty() ? whose : whose + ": ", paint);
    }
    if (untold != 0)
        text += fmt::format("  {} not shown (-v lists every run)\n\n",
                            counted(untold, "more failed run"));
    return text;
}

}  // namespace

std::string result_header(Report const& report, Paint const& paint)
{
    Sweep const& sweep = *report.sweep;
    kafka::Scenario const& scenario = *sweep.variants.front().scenario;
    bool const is_modified =
        std::all_of(sweep.variants.begin(), sweep.variants.end(), [](Variant const& one) {
            return one.scenario->protocol != kafka::default_switches(one.scenario->run.kafka);
        });
    auto const& zookeeper = scenario.cluster.zookeeper;
    std::string text =
        fmt::format("{}  kafka {}  {}, {}  {}", paint.strong(scenario.name),
                    kafka::to_string(scenario.run.kafka) + (is_modified ? " (modified)" : ""),
                    counted(static_cast<std::uint64_t>(scenario.cluster.brokers.count), "broker"),
                    counted(static_cast<std::uint64_t>(
                                zookeeper ? zookeeper->count : scenario.cluster.controllers.count),
                            zookeeper ? "ZooKeeper server" : "KRaft controller"),
                    seeds_text(sweep.variants.front()));
    if (sweep.variants_in_file > 1 || sweep.variants.size() > 1)
        text +=
            sweep.variants.size() >= sweep.variants_in_file
                ? fmt::format("  {} variants", sweep.variants.size())
                : fmt::format("  {} of {} variants", sweep.variants.size(), sweep.variants_in_file);
    sim::Duration duration = scenario.run.duration;
    if (!report.runs.empty() && report.runs.front().result.external)
        duration = sim::Duration{report.runs.front().result.external->duration.ms() * 1'000'000};
    text += fmt::format("  {} + {} to settle", sim::to_string(duration),
                        sim::to_string(scenario.run.settle));
    return text + "\n";
}

std::string run_word(Report const& report, RunRecord const& run, Paint const& paint)
{
    return report.sweep->run_count() == 1 && report.code == ExitCode::inconclusive
               ? word(Outcome::inconclusive, paint)
               : word(run, paint);
}

std::string painted_verdict(ExitCode code, Paint const& paint)
{
    std::string const verdict = verdict_word(code);
    return code == ExitCode::held           ? paint.good(verdict)
           : code == ExitCode::inconclusive ? paint.warning(verdict)
                                            : paint.bad(verdict);
}

std::string totals_text(std::vector<RunRecord const*> const& runs, std::size_t unused_invariants,
                        std::size_t invariants)
{
    std::uint64_t events = 0;
    std::int64_t virtual_ns = 0;
    for (RunRecord const* run : runs) {
        events += run->result.events;
        virtual_ns += run->result.end.ns;
    }
    std::string text = fmt::format(
        "{} violated  ", std::ranges::count(runs, Outcome::violated, &RunRecord::outcome));
    text += combined_counts(runs).runs != 0
                ? search_counts_text(runs)
                : fmt::format("{} s virtual, {} events", virtual_ns / 1'000'000'000, events);
    if (unused_invariants != 0)
        text += fmt::format("  {} of {} invariants did not apply", unused_invariants, invariants);
    if (auto const twice = std::ranges::count(runs, true, &RunRecord::run_twice); twice != 0)
        text += fmt::format("  {} checked for determinism", twice);
    return text;
}

std::string result_footer(Report const& report, Paint const& paint)
{
    std::vector<RunRecord const*> runs;
    for (RunRecord const& run : report.runs)
        runs.push_back(&run);
    std::string text = painted_verdict(report.code, paint) + "  " + counted(runs.size(), "run");
    if (std::size_t const planned = report.sweep->run_count(); runs.size() < planned)
        text += fmt::format(" of {} (next seed: {})", planned, report.sweep->seed_of(runs.size()));
    std::size_t const invariants = runs.empty() ? 0 : runs.front()->result.properties.size();
    return text + "  " + totals_text(runs, untested_laws(runs).size(), invariants) + "\n";
}

std::string report_text(Report const& report, bool verbose, Paint const& paint)
{
    std::string text = result_header(report, paint) + "\n" +
                       fit_on_screen({symptom_section(report, paint)}, 0, Relevance::remark);
    if (report.sweep->variants.size() > 1)
        text += table_text(variants_table(report));
    std::size_t longest = 0;
    for (Variant const& variant : report.sweep->variants)
        longest = std::max(longest, variant_text(variant).size());
    for (std::size_t v = 0; v < report.sweep->variants.size(); ++v) {
        text += variant_line(report, v, longest, paint);
        for (std::string const& line : accepted_cause_lines(report.of_variant(v)))
            text += "    " + line + "\n";
    }
    if (report.runs.size() == 1)
        text += headline(report.runs.front());
    text += "\n";
    for (std::size_t v = 0; v < report.sweep->variants.size(); ++v) {
        std::string const& variant = report.sweep->variants[v].scenario->variant;
        text +=
            notices_text(report.of_variant(v), variant.empty() ? variant : variant + ": ", paint);
    }
    if (verbose && report.runs.size() > 1)
        text += every_seed(report, paint);
    text += explanations(report, verbose, paint);
    for (SweepFinding const& finding : report.findings)
        text +=
            fmt::format("  {}: {}\n\n",
                        finding.violates ? paint.bad(finding.name) : paint.warning(finding.name),
                        finding.detail);
    for (std::size_t v = 0; v < report.sweep->variants.size(); ++v)
        text += numbers_text(report.of_variant(v), report.sweep->variants[v], verbose);
    if (report.runs.size() == 1)
        text += all_delays_text(report.runs.front().result) +
                fit_on_screen({step_section(report.runs.front().result)}, 0, Relevance::remark) +
                sections_text(report.runs.front().result.sections);
    return text + groups_table(report) + modes_table(report) + machines_table(report) +
           result_footer(report, paint);
}

}  // namespace odradek::cli
