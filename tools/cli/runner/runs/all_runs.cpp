#include "tools/cli/runner/runs/all_runs.h"

#include <algorithm>
#include <set>
#include <string_view>

#include <fmt/format.h>

#include "model/cluster/findings/finding_list.h"
#include "sim/trace/one_line.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

std::uint64_t Variant::place_of(std::uint64_t seed) const
{
    if (chosen.empty())
        return seed - first_seed;
    return static_cast<std::uint64_t>(std::lower_bound(chosen.begin(), chosen.end(), seed) -
                                      chosen.begin());
}

std::string variant_text(Variant const& variant)
{
    return sim::one_line(variant.scenario->variant);
}

std::string title_of(Variant const& variant)
{
    std::string const name = sim::one_line(variant.scenario->name);
    std::string const which = variant_text(variant);
    return which.empty() ? name : name + ", " + which;
}

std::string seeds_option(Variant const& variant)
{
    return variant.chosen.empty()
               ? fmt::format("{}..{}", variant.first_seed, variant.first_seed + variant.seeds - 1)
               : seed_list(variant.chosen);
}

std::string seeds_text(Variant const& variant)
{
    if (variant.seeds == 1)
        return fmt::format("seed {}", variant.first_seed);
    constexpr std::size_t of_a_line = 40;
    std::string list = seeds_option(variant);
    if (list.size() > of_a_line)
        list = fmt::format("{},... ({} seeds)", list.substr(0, list.rfind(',', of_a_line)),
                           variant.seeds);
    return "seeds " + list;
}

std::size_t Sweep::run_count() const
{
    std::size_t count = 0;
    for (Variant const& variant : variants)
        count += variant.seeds;
    return count;
}

std::size_t Sweep::variant_of(std::size_t run) const
{
    std::size_t variant = 0;
    while (run >= variants[variant].seeds)
        run -= variants[variant++].seeds;
    return variant;
}

std::uint64_t Sweep::seed_of(std::size_t run) const
{
    std::size_t variant = 0;
    while (run >= variants[variant].seeds)
        run -= variants[variant++].seeds;
    return variants[variant].seed_at(run);
}

std::size_t Sweep::run_of(std::size_t variant, std::uint64_t seed) const
{
    std::size_t run = 0;
    for (std::size_t v = 0; v < variant; ++v)
        run += variants[v].seeds;
    return run + variants[variant].place_of(seed);
}

std::string Sweep::command(std::size_t run) const
{
    Variant const& variant = variants[variant_of(run)];
    if (variant.scenario->external) {  // `file` is the scenario.json beside its recording.
        std::size_t const slash = file.rfind('/');
        return "odradek replay " +
               shell_word(slash == std::string::npos ? "." : file.substr(0, slash));
    }
    std::string command =
        (variant.scenario->has_program_workload() ? "odradek test " : "odradek run ") +
        shell_word(file);
    if (variants_in_file > 1)
        command +=
            " --variant " + shell_word(variant.name_in_file.value_or(variant.scenario->variant));
    return command + fmt::format(" --seed {}", seed_of(run)) + settings + variant.settings +
           options + out_option + programs;
}

std::string Sweep::command() const
{
    if (run_count() == 1)
        return command(0);
    std::string command = "odradek run " + shell_word(file);
    if (variants.size() < variants_in_file)
        command += " --variant " + shell_word(variants.front().scenario->variant);
    Variant const& first = variants.front();
    bool const same = std::all_of(variants.begin(), variants.end(), [&](Variant const& variant) {
        return variant.first_seed == first.first_seed && variant.seeds == first.seeds &&
               variant.chosen == first.chosen;
    });
    if (same && first.seeds == 1)
        command += fmt::format(" --seed {}", first.first_seed);
    else if (same)
        command += " --seeds " + seeds_option(first);
    return command + settings + options;
}

std::size_t Report::count(Outcome outcome) const
{
    return static_cast<std::size_t>(std::count_if(
        runs.begin(), runs.end(), [&](RunRecord const& run) { return run.outcome == outcome; }));
}

std::vector<RunRecord const*> Report::of_variant(std::size_t variant) const
{
    std::vector<RunRecord const*> list;
    for (RunRecord const& run : runs)
        if (run.variant == variant)
            list.push_back(&run);
    return list;
}

RunRecord const* Report::culprit() const
{
    auto const first = [&](Outcome outcome) -> RunRecord const* {
        for (RunRecord const& run : runs)
            if (run.outcome == outcome)
                return &run;
        return nullptr;
    };
    switch (code) {
    case ExitCode::internal:
    case ExitCode::memory:
        return first(Outcome::broken);
    case ExitCode::violated:
        return first(Outcome::violated);
    case ExitCode::nondeterminism:
        return &*std::find_if(runs.begin(), runs.end(),
                              [](RunRecord const& run) { return !run.divergence.empty(); });
    case ExitCode::interrupted:
        return first(Outcome::interrupted);
    case ExitCode::inconclusive:
        return first(Outcome::inconclusive);
    default:
        return nullptr;
    }
}

std::string Report::repeat() const
{
    RunRecord const* run = culprit();
    if (run == nullptr)
        return sweep->command();
    return sweep->command(sweep->run_of(run->variant, run->seed));
}

namespace {

// `require` with `in: some-seed`.
void find_missing_violations(Report& report)
{
    for (std::size_t v = 0; v < report.sweep->variants.size(); ++v) {
        Variant const& variant = report.sweep->variants[v];
        std::vector<RunRecord const*> const runs = report.of_variant(v);
        auto const& require = variant.scenario->expect.require;
        for (std::size_t i = 0; i < require.size(); ++i) {
            // Fewer seeds than the file asks for may well miss it.
            if (require[i].in_every_seed || !variant.whole || runs.size() < variant.seeds)
                continue;
            bool const found = std::any_of(runs.begin(), runs.end(), [&](RunRecord const* run) {
                return i < run->required_found.size() &&
                       run->required_found[i] >= static_cast<std::uint64_t>(require[i].min);
            });
            if (found)
                continue;
            std::string const where =
                variant.scenario->variant.empty() ? std::string{} : " of " + variant_text(variant);
            report.findings.push_back({require[i].violation,
                                       fmt::format("the scenario requires at least {} in some "
                                                   "seed{}, but none of the {} seeds had that many",
                                                   require[i].min, where, runs.size()),
                                       true});
        }
    }
}

}  // namespace

bool has_failed(RunRecord const& record)
{
    return record.outcome == Outcome::violated || record.outcome == Outcome::broken ||
           !record.divergence.empty();
}

std::size_t times_reached(std::vector<RunRecord const*> const& runs, std::string const& name)
{
    return static_cast<std::size_t>(
        std::count_if(runs.begin(), runs.end(), [&](RunRecord const* run) {
            return std::ranges::any_of(run->result.findings, [&](kafka::Finding const& each) {
                return each.source == kafka::Finding::Source::sometimes && each.is_met() &&
                       each.name == name;
            });
        }));
}

std::vector<SweepFinding> unreached(Report const& report)
{
    std::vector<SweepFinding> all;
    std::vector<Variant> const& variants = report.sweep->variants;
    std::vector<RunRecord const*> all_runs;
    for (RunRecord const& run : report.runs)
        all_runs.push_back(&run);
    for (std::size_t v = 0; v < variants.size(); ++v) {
        std::vector<kafka::Findings const*> runs;
        for (RunRecord const* run : report.of_variant(v))
            if (run->outcome != Outcome::broken)
                runs.push_back(&run->result.findings);
        for (kafka::Finding const& doubt : kafka::never_reached(runs))
            if (times_reached(all_runs, doubt.about()) == 0)
                all.push_back(
                    {doubt.about(),
                     (variants.size() > 1 ? variant_text(variants[v]) + ": " : "") + doubt.what,
                     false});
    }
    return all;
}

void judge(Report& report, RunShare share)
{
    report.findings.clear();
    find_missing_violations(report);
    if (share == RunShare::all && report.runs.size() >= report.sweep->run_count())
        report.findings.append_range(unreached(report));
    auto const finds = [&](bool violates) {
        return std::any_of(
            report.findings.begin(), report.findings.end(),
            [&](SweepFinding const& finding) { return finding.violates == violates; });
    };
    if (report.interrupted)
        report.code = ExitCode::interrupted;
    else if (report.count(Outcome::broken) != 0)
        report.code =
            std::all_of(report.runs.begin(), report.runs.end(),
                        [](RunRecord const& run) {
                            return run.outcome != Outcome::broken || run.error == too_little_memory;
                        })
                ? ExitCode::memory
                : ExitCode::internal;
    else if (std::any_of(report.runs.begin(), report.runs.end(),
                         [](RunRecord const& run) { return !run.divergence.empty(); }))
        report.code = ExitCode::nondeterminism;
    else if (report.count(Outcome::violated) != 0 || finds(true))
        report.code = ExitCode::violated;
    else if (report.count(Outcome::inconclusive) != 0 || finds(false))
        report.code = ExitCode::inconclusive;
    else
        report.code = ExitCode::held;
    // What was found of the laws goes before what is missing of the files.
    bool const incomplete =
        std::any_of(report.runs.begin(), report.runs.end(),
                    [](RunRecord const& run) { return !run.storage_failure.empty(); });
    if (incomplete && (report.code == ExitCode::held || report.code == ExitCode::inconclusive))
        report.code = ExitCode::io;
}

char const* verdict_word(ExitCode code)
{
    switch (code) {
    case ExitCode::held:
        return "PASS";
    case ExitCode::violated:
        return "FAIL";
    case ExitCode::inconclusive:
        return "INCONCLUSIVE";
    case ExitCode::nondeterminism:
        return "NOT DETERMINISTIC";
    case ExitCode::interrupted:
        return "INTERRUPTED";
    case ExitCode::io:
        return "FILES INCOMPLETE";
    default:
        return "ERROR";
    }
}

}  // namespace odradek::cli
