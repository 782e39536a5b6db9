// A sweep's result as test cases, for JUnit and for TAP version 13.
#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/scenario/json.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/report/campaign/error_path_output.h"
#include "tools/cli/report/campaign/formats.h"
#include "tools/cli/report/campaign/junit.h"
#include "tools/cli/report/campaign/search_output.h"
#include "tools/cli/report/campaign/test_text.h"
#include "tools/cli/runner/results/findings/failure_counts.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/violation_causes.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

struct Case {
    enum class Is : std::uint8_t { passed, failed, expected_failure, skipped } is;
    std::string name;
    std::string why;     // In a line.
    std::string detail;  // In many.
    std::string repeat;  // The command, or empty.
    std::int64_t ns{0};  // Of virtual time: the same on every machine.
};

struct Suite {
    std::string name;
    std::vector<Case> cases;
    std::string output{};
};

// ---- The cases of a variant.

// All of its seeds in one, which has passed if each of them has. Those that failed have a case of
// their own besides.
void add_runs(Suite& suite, CampaignResult const& result, std::size_t part)
{
    std::vector<RunRecord const*> const runs = result.of_part(part);
    Variant const& variant = result.campaign->variant_of(result.campaign->parts()[part]);
    std::uint64_t const planned = result.planned[part];
    bool const failed = std::any_of(runs.begin(), runs.end(),
                                    [](RunRecord const* run) { return has_failed(*run); });
    if (failed && variant.seeds == 1)
        return;
    bool const all_known =
        runs.size() == planned && std::all_of(runs.begin(), runs.end(), [](RunRecord const* run) {
            return (run->outcome == Outcome::held || run->outcome == Outcome::expected) &&
                   deciding_notices(run->result).empty();
        });
    Case all{failed      ? Case::Is::failed
             : all_known ? Case::Is::passed
                         : Case::Is::skipped,
             seeds_text(variant),
             runs.empty() ? "not run" : outcomes_text(runs, planned, Paint{}),
             {},
             {}};
    for (RunRecord const* run : runs)
        all.ns += has_failed(*run) ? 0 : run->result.end.ns;
    suite.cases.push_back(std::move(all));
}

// What was set up and has not happened: nobody can say that it passed.
void add_untried(Suite& suite, CampaignResult const& result, std::size_t part)
{
    std::vector<RunRecord const*> const runs = result.of_part(part);
    for (NoticeKind const& kind : notice_kinds(runs))
        if (kind.decides())
            suite.cases.push_back(
                {Case::Is::skipped,
                 kind.first.name + (kind.first.about().empty() ? "" : " " + kind.first.about()),
                 fmt::format("{} (in {} of {} {})", kind.first.what, kind.runs, runs.size(),
                             result.campaign->units()),
                 {},
                 {}});
}

// Laws, and whatever else went wrong under a name of its own.
void add_laws(Suite& suite, CampaignResult const& result, std::size_t part)
{
    std::vector<RunRecord const*> const runs = result.of_part(part);
    std::set<std::string> told;
    for (FailureCount const& kind : count_failures(runs)) {
        told.insert(kind.name);
        suite.cases.push_back({kind.expected ? Case::Is::expected_failure : Case::Is::failed,
                               kind.name,
                               fmt::format("in {} of {} {}, first with seed {}", kind.runs,
                                           runs.size(), result.campaign->units(), kind.first->seed),
                               explanation(isolate_failure(kind), "", Paint{}),
                               repeat_command(*result.campaign, part, *kind.first, kind.name)});
    }
    for (TestedLaws::Law const& law : result.laws.of_part(part)) {
        if (told.contains(law.name))
            continue;
        suite.cases.push_back({law.tested ? Case::Is::passed : Case::Is::skipped,
                               law.name,
                               law.tested ? "" : "did not apply in these runs",
                               {},
                               {}});
    }
}

void add_cause_cases(Suite& suite, CampaignResult const& result, std::size_t part)
{
    for (CauseCount const& each : count_causes(result.of_part(part))) {
        if (!each.cause)
            continue;
        Case& added = suite.cases.emplace_back();
        added.is = each.accepted ? Case::Is::expected_failure : Case::Is::failed;
        added.name = (each.accepted ? "accepted cause " : "cause ") + each.name();
        added.why =
            fmt::format("{}: {} in {}, first with seed {}", cause_title(*each.cause),
                        fmt::join(each.failures, ", "), counted(each.runs, "run"), each.first_seed);
        if (!each.accepted)
            added.detail = cause_lines({{}, {}, *each.cause}, false);
        added.repeat = cause_command(result, part, each);
    }
}

void add_sometimes(Suite& suite, CampaignResult const& result, std::size_t part)
{
    std::vector<RunRecord const*> const runs = result.of_part(part);
    Variant const& variant = result.campaign->variant_of(result.campaign->parts()[part]);
    for (kafka::Sometimes const& sometimes : variant.scenario->expect.sometimes) {
        std::size_t const reached = times_reached(runs, sometimes.name);
        suite.cases.push_back(
            {reached == 0 ? Case::Is::skipped : Case::Is::passed,
             "sometimes, " + sometimes.name,
             fmt::format("in {} of {} {}", reached, runs.size(), result.campaign->units()),
             {},
             {}});
    }
}

void add_failed_runs(Suite& suite, CampaignResult const& result, std::size_t part)
{
    Campaign const& campaign = *result.campaign;
    for (RunRecord const* run : result.of_part(part))
        if (has_failed(*run))
            suite.cases.push_back({Case::Is::failed, fmt::format("seed {}", run->seed),
                                   failed_run_headline(*run),
                                   explanation(*run, "", Paint{}) + test_log_lines(*run),
                                   repeat_command(campaign, part, *run), run->result.end.ns});
}

// A gap fails if it decides the exit code, because CI shows a skipped case as a success.
void add_error_paths(Suite& suite, CampaignResult const& result, std::size_t part)
{
    ErrorPathTable const table = result.error_paths(part);
    for (ErrorPathTable::Gap const& gap : table.gaps)
        suite.cases.push_back(
            {table.is_systematic ? Case::Is::failed : Case::Is::skipped, gap.name, gap.text});
    if (!table.is_systematic)
        return;
    for (JudgedCell const& cell : table.cells) {
        Case added{Case::Is::skipped, cell.name(), cell.result_name()};
        if (cell.result == CellResult::failed)
            added = {Case::Is::failed, cell.name(), test_title(*cell.run), cell.error_line + "\n",
                     repeat_command(*result.campaign, part, *cell.run)};
        else if (cell.result == CellResult::survived)
            added.is = Case::Is::passed;
        else if (cell.is_gap() && result.code != ExitCode::violated)
            added.is = Case::Is::failed;
        suite.cases.push_back(std::move(added));
    }
}

std::vector<Suite> suites_of(CampaignResult const& result)
{
    std::vector<Suite> suites;
    Campaign const& campaign = *result.campaign;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        Suite suite{title_of(campaign.variant_of(campaign.parts()[part])), {}};
        if (campaign.is_guided())
            suite.output = campaign.count_text(complete_count(result.of_part(part))) + ", " +
                           search_counts_text(result.of_part(part));
        add_runs(suite, result, part);
        add_untried(suite, result, part);
        add_error_paths(suite, result, part);
        add_cause_cases(suite, result, part);
        add_failed_runs(suite, result, part);
        add_sometimes(suite, result, part);
        add_laws(suite, result, part);
        suites.push_back(std::move(suite));
    }
    return suites;
}

JunitCase junit_case(Case const& each)
{
    using Status = JunitCase::Status;
    if (each.is == Case::Is::failed)
        return {each.name, Status::failed, each.why,
                each.detail + (each.repeat.empty() ? "" : "repeat: " + each.repeat), each.ns};
    return {each.name, each.is == Case::Is::skipped ? Status::skipped : Status::passed, each.why,
            each.is == Case::Is::expected_failure ? "expected: " + each.why + "\n" + each.repeat
                                                  : "",
            each.ns};
}

// In TAP a # begins a directive, and a \ says that it does not.
std::string tap(std::string const& text)
{
    std::string escaped;
    for (char const c : sim::one_line(text)) {
        if (c == '#' || c == '\\')
            escaped += '\\';
        escaped += c;
    }
    return escaped;
}

}  // namespace

std::string campaign_junit(CampaignResult const& result)
{
    std::vector<JunitSuite> suites;
    for (Suite const& suite : suites_of(result)) {
        suites.push_back({suite.name, {}, suite.output});
        for (Case const& each : suite.cases)
            suites.back().cases.push_back(junit_case(each));
    }
    return junit_xml(suites);
}

std::string campaign_tap(CampaignResult const& result)
{
    // In two, for whoever looks for work that was left behind.
    std::string const expected = std::string{" # TO"} + "DO expected: ";
    std::string body;
    std::size_t number = 0;
    for (Suite const& suite : suites_of(result))
        for (Case const& each : suite.cases) {
            bool const good = each.is == Case::Is::passed || each.is == Case::Is::skipped;
            body += fmt::format("{}ok {} - {}", good ? "" : "not ", ++number,
                                tap(suite.name + ": " + each.name));
            if (each.is == Case::Is::skipped)
                body += " # SKIP " + tap(each.why);
            else if (each.is == Case::Is::expected_failure)
                body += expected + tap(each.why);
            body += "\n";
            if (each.is != Case::Is::failed)
                continue;
            // YAML's double quotes are JSON's.
            body += fmt::format("  ---\n  message: {}\n", kafka::json_quoted(each.why));
            if (!each.repeat.empty())
                body += fmt::format("  repeat: {}\n", kafka::json_quoted(each.repeat));
            body += "  ...\n";
        }
    return fmt::format("TAP version 13\n1..{}\n{}", number, body);
}

}  // namespace odradek::cli
