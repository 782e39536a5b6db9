#include "tools/cli/commands/risk/answer.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/versions/version.h"
#include "model/base/words/name.h"
#include "model/scenario/extensions.h"
#include "sim/trace/one_line.h"
#include "tools/cli/commands/risk/ties.h"
#include "tools/cli/output/csv_line.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/markdown.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/results/delays/delay_json.h"
#include "tools/cli/runner/results/delays/delay_text.h"
#include "tools/cli/runner/results/findings/run_findings.h"
#include "tools/cli/runner/trials/interval.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

using kafka::FindingKind;

bool is_share_loss(kafka::Finding const& finding) { return finding.name == "share-record-skipped"; }

// A column, with its names in JSON, tables and sentences.
struct Harm {
    RiskColumn column;
    char const* key;
    char const* title;
    char const* sentence;  // "2 % of runs ..."
    bool (*counts)(kafka::Finding const&, sim::Duration bound);
};
constexpr std::array<Harm, risk_columns> harms{{
    {RiskColumn::loss, "loss", "data loss", "lost acknowledged records",
     [](kafka::Finding const& finding, sim::Duration) {
         return finding.kind == FindingKind::lost && !finding.is_harmless() &&
                !kafka::is_consumer_loss(finding);
     }},
    {RiskColumn::duplicates, "duplicates", "duplicates", "had duplicate records",
     [](kafka::Finding const& finding, sim::Duration) { return finding.name == "duplicate"; }},
    {RiskColumn::outage, "outage", "not writable for",
     "had a partition that was unavailable for writes for",
     [](kafka::Finding const& finding, sim::Duration bound) {
         return finding.kind == FindingKind::blocked_writes && finding.duration > bound;
     }},
    {RiskColumn::skipped, "skipped", "skipped records", "had a share group that skipped records",
     [](kafka::Finding const& finding, sim::Duration) { return is_share_loss(finding); }},
    {RiskColumn::failed_sends, "failedSends", "failed sends", "had sends that failed",
     [](kafka::Finding const& finding, sim::Duration) { return kafka::is_send_error(finding); }},
    {RiskColumn::unprocessed, "unprocessed", "lost by consumers",
     "had a consumer that never processed records",
     [](kafka::Finding const& finding, sim::Duration) {
         return kafka::is_consumer_loss(finding) && !is_share_loss(finding);
     }},
}};

// The consumers' columns need such a consumer.
std::vector<Harm> shown_columns(Risks const& risks)
{
    bool const has_consumer =
        std::ranges::any_of(risks.scenario.workloads, [](kafka::Workload const& workload) {
            return !std::holds_alternative<kafka::ProducerWorkload>(workload.is) &&
                   kafka::share_spec_of(workload) == nullptr;
        });
    std::vector<Harm> shown{harms.begin(), harms.end()};
    std::erase_if(shown, [&](Harm const& harm) {
        return (harm.column == RiskColumn::skipped && !kafka::uses_share_groups(risks.scenario)) ||
               (harm.column == RiskColumn::unprocessed && !has_consumer);
    });
    return shown;
}

std::string with_bound(Harm const& harm, char const* words, sim::Duration bound)
{
    return harm.column == RiskColumn::outage
               ? fmt::format("{} more than {}", words, kafka::words::brief(bound))
               : words;
}

// Marks a difference from the baseline only if the confidence intervals do not overlap.
char const* mark_against(RiskCounts const& base, RiskCounts const& row, Harm const& harm)
{
    Interval const before = interval_of(base.of(harm.column).runs, base.runs);
    Interval const now = interval_of(row.of(harm.column).runs, row.runs);
    return now.low > before.high ? " -" : now.high < before.low ? " +" : "";
}

Table risk_table(Risks const& risks)
{
    using Is = TableColumn::Is;
    std::vector<MetricColumn<RiskCounts>> columns{
        {{"", "configuration", Is::text},
         [&](RiskCounts const& row) { return risks.name(row.index); }}};
    for (Harm const& harm : shown_columns(risks))
        columns.push_back({{with_bound(harm, harm.title, risks.bound), harm.key, Is::text},
                           [&, harm](RiskCounts const& row) {
                               return probability_text(row.of(harm.column).runs, row.runs) +
                                      mark_against(risks.rows.front(), row, harm);
                           }});
    return comparison_table(risks.rows, columns);
}

// "None of 200 runs lost acknowledged records: the probability is below 1.8 %."
std::string risk_sentence(Risks const& risks, RiskCounts const& row, Harm const& harm)
{
    std::uint64_t const hits = row.of(harm.column).runs;
    std::string const description = with_bound(harm, harm.sentence, risks.bound);
    Interval const interval = interval_of(hits, row.runs);
    if (hits == 0)
        return fmt::format("None of {} runs {}: the probability is below {}.", row.runs,
                           description, percentage(interval.high));
    return fmt::format("{} of {} runs {}: {}.", hits, row.runs, description,
                       hits == row.runs ? "the probability is above " + percentage(interval.low)
                                        : probability_text(hits, row.runs));
}

std::string runs_description(Risks const& risks)
{
    bool has_marks = false;
    for (RiskCounts const& row : risks.rows)
        for (Harm const& harm : shown_columns(risks))
            has_marks = has_marks || *mark_against(risks.rows.front(), row, harm) != '\0';
    return fmt::format(
        "Each run simulates {}. Ranges and bounds are 95 % confidence intervals.{}",
        kafka::words::brief(risks.scenario.run.duration),
        has_marks
            ? " Compared with the first row, - is significantly worse and + significantly better."
            : "");
}

std::string without_markup(std::string const& text) { return text; }

// The command for one example run, or with `verbose` for each configuration and harm.
std::string example_commands(Risks const& risks, bool verbose)
{
    std::string text;
    for (RiskCounts const& row : risks.rows)
        for (Harm const& harm : shown_columns(risks))
            if (std::optional<std::uint64_t> const seed = row.of(harm.column).seed;
                seed && (verbose || text.empty()))
                text += fmt::format("  {}, {}:\n    {}\n", risks.name(row.index),
                                    with_bound(harm, harm.title, risks.bound),
                                    risks.command(row.index, *seed));
    return text.empty() ? text : "\n" + text;
}

}  // namespace

void RiskCounts::add(RunRecord const& run, sim::Duration bound, RiskCounts const& first)
{
    if (run.outcome == Outcome::broken) {
        ++broken;
        return;
    }
    if (!run.result.records) {
        ++unfinished;
        return;
    }
    ++runs;
    kafka::Findings const findings = findings_of(run);
    for (Harm const& harm : harms)
        hits.at(static_cast<std::size_t>(harm.column))
            .add(std::ranges::any_of(
                     findings,
                     [&](kafka::Finding const& finding) { return harm.counts(finding, bound); }),
                 run.seed);
    for (ChosenDelay const& entry : notable_delays(run.result))
        if (!longest_delay || entry.delay->total() > longest_delay->delay.total())
            longest_delay =
                LongestDelay{run.seed, entry.workload->name, delay_sentence(entry), *entry.delay};
    latest_seed = run.seed;
    if (this == &first || first.latest_seed != run.seed)
        return;
    ++compared;
    for (std::size_t i = 0; i < hits.size(); ++i)
        hits.at(i).differing += hits.at(i).in_latest_run != first.hits.at(i).in_latest_run ? 1 : 0;
}

Risks::Risks(Comparison comparison, sim::Duration outage_bound)
    : Comparison(std::move(comparison)),
      faults(summarize_faults(*sweep.variants.front().scenario, grid)),
      bound(outage_bound)
{
    faults.default_chaos = sweep.settings != given_settings && !faults.varied;
    for (std::size_t row = 0; row < sweep.variants.size(); ++row)
        rows.emplace_back().index = row;
}

std::string Risks::explore_command(std::size_t row) const
{
    return "odradek explore " + shell_word(sweep.file) + sweep.options + given_settings +
           sweep.variants[row].settings;
}

std::string risk_faults_text(Risks const& risks)
{
    return paragraph("  ", 2, fault_sentences(risks.faults, without_markup)) + "\n";
}

std::string risk_ties_text(Risks const& risks)
{
    TieWarning const ties = tie_warning(risks, without_markup);
    return ties.text.empty() ? "" : paragraph("  ", 2, ties.text) + "    " + ties.command + "\n\n";
}

std::string risks_text(Risks const& risks, bool verbose, Paint const& paint)
{
    if (risks.rows.front().runs == 0)
        return "no run was completed\n";
    RiskCounts const& first = risks.rows.front();
    std::string text =
        fmt::format("{}, {}\n\n", paint.strong(sim::one_line(risks.scenario.name)), risks.name(0));
    text += risk_faults_text(risks);
    for (Harm const& harm : shown_columns(risks))
        if (harm.column < RiskColumn::failed_sends || first.of(harm.column).runs != 0)
            text += paragraph("  ", 4, risk_sentence(risks, first, harm));
    if (auto const& longest = first.longest_delay)
        text += paragraph("", 2,
                          fmt::format("Seed {} had the longest delay. {}", longest->seed,
                                      sim::one_line(longest->sentence)),
                          100);
    text += "\n" + table_text(risk_table(risks)) + risk_ties_text(risks);
    text += paragraph("  ", 2, runs_description(risks));
    return text + example_commands(risks, verbose);
}

std::string risks_markdown(Risks const& risks)
{
    std::string text = fault_sentences(risks.faults, in_markdown) + "\n\n" +
                       table_markdown(risk_table(risks)) + "\n";
    if (TieWarning const ties = tie_warning(risks, in_markdown); !ties.text.empty())
        text += fmt::format("{0}\n\n{1}\n{2}\n{1}\n\n", ties.text,
                            longer_than_any_in(ties.command, 3), ties.command);
    return text + runs_description(risks) + "\n";
}

std::string risks_json(Risks const& risks)
{
    Json json{{"schema", "odradek/risk/1"},
              {"scenario", risks.scenario.name},
              {"kafka", kafka::to_string(risks.scenario.run.kafka)},
              {"durationNs", risks.scenario.run.duration.ns},
              {"outageAboveNs", risks.bound.ns},
              {"confidence", 0.95},
              {"faults",
               {{"timeline", risks.faults.timeline},
                {"chaos", risks.faults.chaos},
                {"random", risks.faults.random},
                {"defaultChaos", risks.faults.default_chaos},
                {"varied", risks.faults.varied}}},
              {"configurations", Json::array()}};
    for (RiskCounts const& row : risks.rows) {
        Json entry{{"settings", risks.settings_json(row.index)}, {"runs", row.runs}};
        if (row.unfinished != 0)
            entry["unfinished"] = row.unfinished;
        for (Harm const& harm : shown_columns(risks)) {
            Hits const& hits = row.of(harm.column);
            Interval const interval = interval_of(hits.runs, row.runs);
            entry[harm.key] = {{"runs", hits.runs}, {"low", interval.low}, {"high", interval.high}};
            if (row.compared != 0)
                entry[harm.key]["differingSeeds"] = hits.differing;
            if (hits.seed) {
                entry[harm.key]["seed"] = std::to_string(*hits.seed);
                entry[harm.key]["repeat"] = risks.command(row.index, *hits.seed);
            }
        }
        if (row.compared != 0)
            entry["comparedSeeds"] = row.compared;
        if (auto const& longest = row.longest_delay) {
            entry["longestDelay"] = delay_json(longest->delay);
            entry["longestDelay"]["workload"] = longest->workload;
            entry["longestDelay"]["repeat"] = risks.command(row.index, longest->seed);
        }
        entry["explore"] = risks.explore_command(row.index);
        json["configurations"].push_back(std::move(entry));
    }
    if (TieWarning const ties = tie_warning(risks, without_markup); !ties.text.empty())
        json["warning"] = ties.text + " " + ties.command;
    return dump(json);
}

std::string risks_csv(Risks const& risks)
{
    std::string text = "configuration,runs";
    for (Harm const& harm : shown_columns(risks))
        text += fmt::format(",{0},{0}Low,{0}High", harm.key);
    text += "\n";
    for (RiskCounts const& row : risks.rows) {
        text += fmt::format("{},{}", csv_cell(risks.name(row.index, "as it is")), row.runs);
        for (Harm const& harm : shown_columns(risks)) {
            Interval const interval = interval_of(row.of(harm.column).runs, row.runs);
            text += fmt::format(",{},{:.5f},{:.5f}", row.of(harm.column).runs, interval.low,
                                interval.high);
        }
        text += "\n";
    }
    return text;
}

}  // namespace odradek::cli
