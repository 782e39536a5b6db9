#include "tools/cli/real/comparison/side_by_side.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/versions/version.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/real/comparison/compared_metrics.h"
#include "tools/cli/runner/results/headline.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/words.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

namespace {

std::string title(RealComparison const& sides, Paint const& paint)
{
    kafka::Scenario const& scenario = *sides.scenario;
    kafka::ClusterSpec const& cluster = scenario.cluster;
    auto const& zookeeper = cluster.zookeeper;
    return fmt::format("{}  on real Kafka {}  {}, {}  {} + {} to settle\n\n",
                       paint.strong(scenario.name), sides.release,
                       counted(static_cast<std::uint64_t>(cluster.brokers.count), "broker"),
                       counted(static_cast<std::uint64_t>(zookeeper ? zookeeper->count
                                                                    : cluster.controllers.count),
                               zookeeper ? "ZooKeeper server" : "controller"),
                       sim::to_string(scenario.run.duration), sim::to_string(scenario.run.settle));
}

std::string verdict_line(std::string_view side, RunRecord const& run, Paint const& paint)
{
    constexpr std::size_t margin = 13;
    std::string text = fmt::format("  {:<9}  {}", side, word(run.outcome, paint));
    std::string const more = remark(run);
    if (more.empty())
        return text + "\n";
    text += " ";  // flow() adds one more space.
    flow(text, margin + word(run.outcome, {}).size() + 1, margin, more);
    return text;
}

// "100 seeds  98 ok, 2 VIOLATED".
std::string seeds_line(std::vector<SimulatedRun> const& runs, Paint const& paint)
{
    std::string text = fmt::format("  {:<9}  ", counted(runs.size(), "seed"));
    std::string_view before;
    for (Outcome const outcome : {Outcome::held, Outcome::expected, Outcome::violated,
                                  Outcome::inconclusive, Outcome::broken}) {
        auto const count = std::count_if(runs.begin(), runs.end(), [&](SimulatedRun const& run) {
            return run.record.outcome == outcome;
        });
        if (count != 0)
            text +=
                fmt::format("{}{} {}", std::exchange(before, ", "), count, word(outcome, paint));
    }
    return text + "\n";
}

std::string range_text(ComparedMetric const& compared)
{
    if (!compared.lowest)
        return "-";
    RunMetric::Is const is = compared.figure.is;
    std::string const lowest = value_text(is, *compared.lowest);
    std::string const highest = value_text(is, *compared.highest);
    return lowest == highest ? lowest : lowest + ".." + highest;
}

// Metric names are part of the JSON output and must not change.
std::string row_label(std::string const& name)
{
    if (name == "worked on twice")
        return "processed twice";
    return name == "unknown" ? "outcome unknown" : name;
}

std::string table(std::vector<ComparedMetric> const& figures, std::string const& seeds,
                  Paint const& paint)
{
    constexpr char const* row = "{:<24}  {:>10}  {:>20}  {:>10}";
    std::string text = "  " + fmt::format(fmt::runtime(row), "", "simulated", seeds, "real") + "\n";
    std::string about;
    for (ComparedMetric const& compared : figures) {
        RunMetric const& figure = compared.figure;
        if (figure.about != about)
            text += fmt::format("  {}\n", sim::one_line(figure.about));
        about = figure.about;
        char const* const missing = compared.judged ? "-" : "unchecked";
        std::string const line = fmt::format(
            fmt::runtime(row), "  " + row_label(figure.name),
            compared.simulated ? value_text(figure.is, *compared.simulated) : "-",
            range_text(compared), compared.is_real ? value_text(figure.is, figure.value) : missing);
        text += "  " + (compared.outside ? paint.warning(line + "  *") : line) + "\n";
    }
    return text + "\n";
}

// Explains the delays that only the real run has, and the resulting tolerance.
std::string tolerance_note(RealRun const& real)
{
    if (real.virtual_time)
        return "  Durations are compared with a tolerance of 1 s.\n\n";
    std::string text = "This machine's CPU and disk delays are not simulated, so durations are "
                       "compared with a tolerance of 1 s";
    if (!real.starts.empty()) {
        auto const [least, most] = std::minmax_element(
            real.starts.begin(), real.starts.end(),
            [](auto const& one, auto const& other) { return one.took < other.took; });
        std::string const fastest = value_text(RunMetric::Is::time, least->took.ns);
        std::string const slowest = value_text(RunMetric::Is::time, most->took.ns);
        text += fmt::format(" plus server restart time ({})",
                            fastest == slowest ? fastest : fastest + " to " + slowest);
    }
    return paragraph("  ", 2, text + ".") + "\n";
}

std::string happened_text(RealRun const& real)
{
    std::vector<RealRun::TimelineEntry> all = real.happened;
    for (ServerStart const& start : real.starts)
        all.push_back(
            {start.at + start.took, fmt::format("{} is ready {} after starting", start.server,
                                                value_text(RunMetric::Is::time, start.took.ns))});
    std::stable_sort(all.begin(), all.end(),
                     [](auto const& one, auto const& other) { return one.at < other.at; });
    std::string text = "  timeline of the real run\n";
    for (RealRun::TimelineEntry const& happening : all)
        text +=
            fmt::format("  {:>9}  {}\n", moment_text(happening.at), sim::one_line(happening.what));
    return text + "\n";
}

std::string match_text(RealComparison const& sides)
{
    SeedMatch const match = match_seeds(sides);
    std::uint64_t const seed = sides.simulated[match.closest].record.seed;
    if (match.matching != 0)
        return fmt::format("verdict and all record counts match in {}, such as seed {}\n",
                           counted(match.matching, "seed"), seed);
    return fmt::format("no seed matches the verdict and all record counts; seed {} is closest\n",
                       seed);
}

std::string summary(RealComparison const& sides, std::vector<ComparedMetric> const& figures,
                    Paint const& paint)
{
    ExitCode const code = code_of(sides);
    std::string const verdict = verdict_word(code);
    auto const alike =
        std::count_if(sides.simulated.begin(), sides.simulated.end(), [&](SimulatedRun const& run) {
            return run.record.outcome == sides.real.record.outcome;
        });
    auto const outside =
        std::count_if(figures.begin(), figures.end(),
                      [](ComparedMetric const& compared) { return compared.outside; });
    if (code == ExitCode::interrupted)
        return fmt::format("{}  Kafka {}  {}: results not compared\n", paint.warning(verdict),
                           sides.release, sides.real.record.result.inconclusive_because);
    std::string const painted = code == ExitCode::held           ? paint.good(verdict)
                                : code == ExitCode::inconclusive ? paint.warning(verdict)
                                                                 : paint.bad(verdict);
    if (sides.simulated.empty())
        return fmt::format("{}  Kafka {}\n", painted, sides.release);
    return match_text(sides) +
           fmt::format("{4} of {5} outside the simulated range{6}\n"
                       "{0}  Kafka {1}  same verdict as {2} of {3}\n",
                       painted, sides.release, alike, counted(sides.simulated.size(), "seed"),
                       outside, counted(figures.size(), "metric"), outside == 0 ? "" : " (*)");
}

}  // namespace

ExitCode code_of(RealComparison const& sides)
{
    Sweep sweep;
    Variant only;
    only.scenario = sides.scenario;
    only.whole = false;  // A single run need not meet expectations that apply to a whole sweep.
    sweep.variants.push_back(std::move(only));
    bool const interrupted = sides.real.record.outcome == Outcome::interrupted;
    Report report{&sweep, {sides.real.record}, interrupted, {}, ExitCode::held};
    report.runs.front().variant = 0;
    judge(report);
    return report.code;
}

std::string comparison_text(RealComparison const& sides, bool verbose, Paint const& paint)
{
    RunRecord const& real = sides.real.record;
    std::string text = title(sides, paint);
    if (!sides.simulated.empty())
        text += verdict_line("simulated", sides.simulated.front().record, paint);
    if (!sides.simulated.empty())
        text += seeds_line(sides.simulated, paint);
    text += verdict_line("real", real, paint);
    if (sides.real.virtual_time)
        text += fmt::format("  {:<9}  {} (seed {}{})\n", "digest", real.result.digest, real.seed,
                            real.run_twice && real.divergence.empty() ? ", repeated exactly" : "");
    if (std::string const headline = report::headline_of(real); !headline.empty())
        text += paragraph("  ", 2, "Real run: " + headline);
    text += "\n" + notices_text({&real}, "", paint) + explanation(real, "", paint);
    std::vector<ComparedMetric> figures = compare_metrics(sides);
    // An interrupted run is not comparable with complete runs.
    if (real.outcome == Outcome::interrupted)
        for (ComparedMetric& figure : figures)
            figure.outside = false;
    text += table(figures, counted(sides.simulated.size(), "seed"), paint);
    if (!sides.simulated.empty())
        text += migration_table(sides.simulated.front().migration, sides.real.migration);
    if (!sides.simulated.empty())
        text += tolerance_note(sides.real);
    if (verbose)
        text += happened_text(sides.real);
    return text + summary(sides, figures, paint);
}

}  // namespace odradek::cli
