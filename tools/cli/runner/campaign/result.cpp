#include "tools/cli/runner/campaign/result.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include "tools/cli/output/values.h"

namespace odradek::cli {

namespace {

ExitCode worst_of(std::vector<Report> const& reports)
{
    constexpr std::array order{ExitCode::interrupted, ExitCode::internal, ExitCode::nondeterminism,
                               ExitCode::violated,    ExitCode::memory,   ExitCode::io,
                               ExitCode::inconclusive};
    for (ExitCode const code : order)
        for (Report const& report : reports)
            if (report.code == code)
                return code;
    return ExitCode::held;
}

// Corrects the verdict on the expectations that span runs, because judge() sees a search as one
// run.
void judge_searches(Campaign const& campaign, Report& report)
{
    if (has_all_runs(campaign, report))
        return;
    report.findings.clear();
    if (report.code == ExitCode::violated && report.count(Outcome::violated) == 0)
        report.code = ExitCode::inconclusive;
}

}  // namespace

void RunsDone::add(Campaign const& campaign, RunLine line)
{
    laws.add(campaign.part_of(line.run), campaign.turn_of(line.run), line.laws);
    if (auto const known = records.find(line.run);
        known != records.end() && search_details(line.record).cut_short &&
        search_details(line.record).counts.runs < search_details(known->second).counts.runs)
        return;
    records.insert_or_assign(line.run, std::move(line.record));
}

void RunsDone::cut_behind(Campaign const& campaign, std::size_t turn)
{
    std::erase_if(records, [&](auto const& each) { return campaign.turn_of(each.first) > turn; });
    laws.forget_behind(turn);
}

std::size_t CampaignResult::run_count() const { return complete_count(records()); }

std::vector<RunRecord const*> CampaignResult::records() const
{
    std::vector<RunRecord const*> all;
    for (Report const& report : reports)
        for (RunRecord const& record : report.runs)
            all.push_back(&record);
    return all;
}

std::size_t CampaignResult::planned_count() const
{
    return std::accumulate(planned.begin(), planned.end(), std::size_t{0});
}

std::vector<RunRecord const*> CampaignResult::of_part(std::size_t part) const
{
    Campaign::Part const& which = campaign->parts()[part];
    return reports[which.sweep].of_variant(which.variant);
}

ErrorPathTable CampaignResult::error_paths(std::size_t part) const
{
    return error_path_table(*campaign->variant_of(campaign->parts()[part]).scenario, of_part(part));
}

std::string CampaignResult::repeat() const
{
    std::size_t first_part = 0;
    for (Report const& report : reports) {
        RunRecord const* const culprit = report.code == code ? report.culprit() : nullptr;
        if (culprit != nullptr && (has_failed(*culprit) || !search_details(*culprit).cut_short))
            return repeat_command(*campaign, first_part + culprit->variant, *culprit);
        first_part += report.sweep->variants.size();
    }
    return campaign->command();
}

std::size_t complete_count(std::vector<RunRecord const*> const& records)
{
    return static_cast<std::size_t>(
        std::count_if(records.begin(), records.end(),
                      [](RunRecord const* record) { return !search_details(*record).cut_short; }));
}

bool has_all_runs(Campaign const& campaign, Report const& report)
{
    return report.runs.size() == report.sweep->run_count() &&
           std::all_of(report.runs.begin(), report.runs.end(), [&](RunRecord const& record) {
               return search_details(record).counts.runs == campaign.runs_per_search();
           });
}

std::string repeat_command(Campaign const& campaign, std::size_t part, RunRecord const& record,
                           std::string const& name)
{
    if (std::vector<std::string> const patterns = repeating_patterns(record); !patterns.empty()) {
        Sweep sweep = campaign.sweep_of(campaign.parts()[part]);
        if (sweep.options.find(" --error-paths") == std::string::npos)
            sweep.options += " --error-paths";
        for (std::string const& pattern : patterns)
            sweep.options += " --only " + shell_word(pattern);
        return sweep.command(sweep.run_of(campaign.parts()[part].variant, record.seed));
    }
    std::size_t const run = campaign.run_of(part, record.seed);
    for (SearchFinding const& finding : search_details(record).findings)
        if (name.empty() ? finding.error == record.error && record.divergence.empty()
                         : finding.name == name)
            return finding_command(campaign, run, &finding);
    return campaign.command(run);
}

std::string finding_command(Campaign const& campaign, std::size_t run, SearchFinding const* finding)
{
    if (finding == nullptr || finding->file.empty())
        return campaign.command(run);
    return "odradek run " + shell_word(finding->file) +
           campaign.sweep_of(campaign.parts()[campaign.part_of(run)]).options;
}

bool has_few_inconclusive_runs(CampaignResult const& result, sim::Ratio share)
{
    for (std::size_t part = 0; part < result.planned.size(); ++part) {
        std::vector<RunRecord const*> const runs = result.of_part(part);
        auto const count = static_cast<std::uint64_t>(
            std::ranges::count(runs, Outcome::inconclusive, &RunRecord::outcome));
        if (count * share.denominator > runs.size() * share.numerator ||
            (count != 0 && count == runs.size()))
            return false;
    }
    return result.run_count() == result.planned_count() &&
           std::ranges::all_of(result.reports, [](Report const& report) {
               return report.findings.empty() &&
                      (report.code == ExitCode::held || report.count(Outcome::inconclusive) != 0);
           });
}

CampaignResult sum_up(Campaign const& campaign, Shard shard, RunsDone done, bool interrupted,
                      sim::Ratio max_inconclusive)
{
    CampaignResult result;
    result.campaign = &campaign;
    result.shard = shard;
    result.laws = std::move(done.laws);
    result.planned.resize(campaign.parts().size());
    for (std::size_t turn = 0; turn < campaign.run_count(); ++turn)
        if (campaign.is_in(shard, turn))
            ++result.planned[campaign.part_of(campaign.run_at(turn))];
    for (Sweep const& sweep : campaign.sweeps())
        result.reports.push_back({&sweep, {}, interrupted, {}, ExitCode::held});
    for (auto& [run, record] : done.records)
        result.reports[campaign.parts()[campaign.part_of(run)].sweep].runs.push_back(
            std::move(record));
    for (Report& report : result.reports) {
        judge(report);
        if (campaign.is_guided())
            judge_searches(campaign, report);
    }
    result.code = worst_of(result.reports);
    if (result.code == ExitCode::inconclusive &&
        has_few_inconclusive_runs(result, max_inconclusive))
        result.code = ExitCode::held;
    // What was not tried has not passed.
    if (result.code == ExitCode::held && result.run_count() < result.planned_count())
        result.code = ExitCode::inconclusive;
    if (campaign.has_programs())
        for (std::size_t part = 0; part < campaign.parts().size(); ++part)
            if (result.code == ExitCode::held && result.error_paths(part).is_incomplete())
                result.code = ExitCode::inconclusive;
    return result;
}

std::string cause_command(CampaignResult const& result, std::size_t part, CauseCount const& count)
{
    RunRecord const& first = first_run_of(count, result.of_part(part));
    std::size_t const number = result.campaign->run_of(part, first.seed);
    for (SearchFinding const& finding : search_details(first).findings)
        if (!count.accepted && finding.cause_name() == count.name())
            return finding_command(*result.campaign, number, &finding);
    return result.campaign->command(number);
}

}  // namespace odradek::cli
