// The JUnit result: one test case for each category, and one for the coverage.
#include <algorithm>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/commands/explore/output/formats.h"
#include "tools/cli/commands/explore/output/text.h"
#include "tools/cli/report/page.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::explore {

namespace {

struct GateCase {
    std::string name;
    std::string status;  // The element: "failure", "skipped", or empty for a pass.
    std::string message;
    std::string detail;
};

// The text has no control characters except line ends.
std::string escape_for_junit(std::string text)
{
    for (std::string_view const forbidden : {"\xef\xbf\xbe", "\xef\xbf\xbf"})
        for (auto at = text.find(forbidden); at != std::string::npos; at = text.find(forbidden, at))
            text.replace(at, forbidden.size(), "?");
    return report::html_text(text);
}

std::vector<GateCase> gate_cases(Exploration const& all)
{
    bool const complete = all.gaps.empty() && all.faults_covered() == all.context.max_faults;
    std::string const unless_failed = complete ? "" : "skipped";
    std::vector<GateCase> cases;
    for (CategoryName const& name : categories) {
        cases.push_back({name.key, unless_failed,
                         fmt::format("{}: {}", name.title, category_summary(all, name.category)),
                         ""});
        for (Finding const& finding : all.findings)
            if (finding.symptom.category == name.category) {
                cases.back().detail += finding_title(finding) + "\n" + finding_text(all, finding);
                if (auto const& cause = finding.symptom.cause;
                    cause && finding.is_failure() &&
                    cases.back().message.find(cause_title(*cause)) == std::string::npos)
                    cases.back().message += "; cause: " + cause_title(*cause);
                if (finding.is_failure())
                    cases.back().status = "failure";
            }
    }
    cases.push_back({"coverage", unless_failed, complete ? "complete" : "incomplete",
                     coverage_text(all, Paint{})});
    return cases;
}

}  // namespace

std::string exploration_junit(Exploration const& all)
{
    std::string const suite =
        escape_for_junit("explore " + sim::one_line(all.baseline.scenario.name));
    std::vector<GateCase> const cases = gate_cases(all);
    std::string body;
    for (GateCase const& each : cases) {
        std::string const message = escape_for_junit(each.message);
        std::string const detail = escape_for_junit(each.detail);
        body += fmt::format("    <testcase classname=\"{}\" name=\"{}\" time=\"0\">\n", suite,
                            each.name);
        if (each.status == "skipped")
            body += fmt::format("      <skipped message=\"{}\"/>\n", message);
        body += each.status == "failure"
                    ? fmt::format("      <failure message=\"{}\">{}</failure>\n", message, detail)
                    : fmt::format("      <system-out>{}\n{}</system-out>\n", message, detail);
        body += "    </testcase>\n";
    }
    std::string const totals =
        fmt::format(R"(tests="{}" failures="{}" errors="0" time="0")", cases.size(),
                    std::ranges::count(cases, "failure", &GateCase::status));
    return fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                       "<testsuites name=\"odradek\" {0}>\n"
                       "  <testsuite name=\"{1}\" {0} skipped=\"{2}\">\n{3}  </testsuite>\n"
                       "</testsuites>\n",
                       totals, suite, std::ranges::count(cases, "skipped", &GateCase::status),
                       body);
}

}  // namespace odradek::cli::explore
