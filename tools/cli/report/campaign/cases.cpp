// A sweep's result as test cases, for what shows tests: JUnit's XML (there is no specification;
// this is what Jenkins' xUnit schema and GitLab take, with one failure a case) and TAP, version 13.
#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/scenario/json.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/report/campaign/cause_summary.h"
#include "tools/cli/report/campaign/formats.h"
#include "tools/cli/report/campaign/search_output.h"
#include "tools/cli/report/campaign/test_text.h"
#include "tools/cli/runner/results/failure_kinds.h"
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
                 kind.first.name + (kind.first.about.empty() ? "" : " " + kind.first.about),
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
    for (FailureKind const& kind : failure_kinds(runs)) {
        told.insert(kind.name);
        suite.cases.push_back({kind.expected ? Case::Is::expected_failure : Case::Is::failed,
                               kind.name,
                               fmt::format("in {} of {} {}, first with seed {}", kind.runs,
                                           runs.size(), result.campaign->units(), kind.first->seed),
                               explanation(only_of(kind), "", Paint{}),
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
        add_cause_cases(suite, result, part);
        add_failed_runs(suite, result, part);
        add_sometimes(suite, result, part);
        add_laws(suite, result, part);
        suites.push_back(std::move(suite));
    }
    return suites;
}

// ---- JUnit.

// Characters that cannot be said in XML at all are question marks.
std::string xml(std::string_view text)
{
    std::string escaped;
    for (std::size_t i = 0; i < text.size(); ++i) {
        char const c = text[i];
        std::string_view const rest = text.substr(i, 3);
        if (c == '&')
            escaped += "&amp;";
        else if (c == '<')
            escaped += "&lt;";
        else if (c == '>')
            escaped += "&gt;";
        else if (c == '"')
            escaped += "&quot;";
        else if (c == '\n')
            escaped += "&#10;";
        else if (c == '\t')
            escaped += "&#9;";
        else if (static_cast<unsigned char>(c) < ' ')
            escaped += '?';
        else if (rest == "\xef\xbf\xbe" || rest == "\xef\xbf\xbf") {
            escaped += '?';
            i += rest.size() - 1;
        } else
            escaped += c;
    }
    return escaped;
}

// "90.000"
std::string junit_time(std::int64_t ns)
{
    return fmt::format("{}.{:03}", ns / 1'000'000'000, ns / 1'000'000 % 1000);
}

std::string case_xml(std::string const& suite, Case const& each)
{
    std::string const head =
        fmt::format("    <testcase classname=\"{}\" name=\"{}\" time=\"{}\"", xml(suite),
                    xml(sim::one_line(each.name)), junit_time(each.ns));
    switch (each.is) {
    case Case::Is::passed:
        return head + "/>\n";
    case Case::Is::skipped:
        return fmt::format("{}>\n      <skipped message=\"{}\"/>\n    </testcase>\n", head,
                           xml(each.why));
    case Case::Is::expected_failure:
        return fmt::format("{}>\n      <system-out>expected: {}&#10;{}</system-out>\n"
                           "    </testcase>\n",
                           head, xml(each.why), xml(each.repeat));
    case Case::Is::failed:
        break;
    }
    return fmt::format("{}>\n      <failure message=\"{}\">{}{}</failure>\n    </testcase>\n", head,
                       xml(each.why), xml(each.detail),
                       each.repeat.empty() ? "" : xml("repeat: " + each.repeat));
}

std::int64_t total_time(Suite const& suite)
{
    std::int64_t ns = 0;
    for (Case const& each : suite.cases)
        ns += each.ns;
    return ns;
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

std::size_t count(Suite const& suite, Case::Is what)
{
    return static_cast<std::size_t>(std::count_if(
        suite.cases.begin(), suite.cases.end(), [&](Case const& each) { return each.is == what; }));
}

}  // namespace

std::string campaign_junit(CampaignResult const& result)
{
    std::string body;
    std::size_t tests = 0;
    std::size_t failures = 0;
    std::int64_t ns = 0;
    for (Suite const& suite : suites_of(result)) {
        body += fmt::format("  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"0\" "
                            "skipped=\"{}\" time=\"{}\">\n",
                            xml(suite.name), suite.cases.size(), count(suite, Case::Is::failed),
                            count(suite, Case::Is::skipped), junit_time(total_time(suite)));
        for (Case const& each : suite.cases)
            body += case_xml(suite.name, each);
        if (!suite.output.empty())
            body += fmt::format("    <system-out>{}</system-out>\n", xml(suite.output));
        body += "  </testsuite>\n";
        tests += suite.cases.size();
        failures += count(suite, Case::Is::failed);
        ns += total_time(suite);
    }
    return fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                       "<testsuites name=\"odradek\" tests=\"{}\" failures=\"{}\" errors=\"0\" "
                       "time=\"{}\">\n{}</testsuites>\n",
                       tests, failures, junit_time(ns), body);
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
