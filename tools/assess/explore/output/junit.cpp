// The JUnit result: one test case for each category, and one for the coverage.

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/assess/explore/output/formats.h"
#include "tools/assess/explore/output/text.h"
#include "tools/cli/report/campaign/junit.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::explore {

std::string exploration_junit(Exploration const& all)
{
    using Status = JunitCase::Status;
    bool const complete = all.is_complete();
    Status const unless_failed = complete ? Status::passed : Status::skipped;
    std::vector<JunitCase> cases;
    for (CategoryName const& name : categories) {
        cases.push_back({name.key, unless_failed,
                         fmt::format("{}: {}", name.title, category_summary(all, name.category)),
                         ""});
        for (Finding const& finding : all.findings)
            if (category_of(finding.symptom) == name.category) {
                cases.back().text += finding_title(finding) + "\n" + finding_text(all, finding);
                if (auto const& cause = finding.symptom.attribution;
                    cause && finding.is_failure() &&
                    cases.back().message.find(cause_title(*cause)) == std::string::npos)
                    cases.back().message += "; cause: " + cause_title(*cause);
                if (finding.is_failure())
                    cases.back().status = Status::failed;
            }
    }
    cases.push_back({"coverage", unless_failed, complete ? "complete" : "incomplete",
                     coverage_text(all, Paint{})});
    for (JunitCase& each : cases)
        if (each.status != Status::failed)
            each.text = each.message + "\n" + each.text;
    return junit_xml({{"explore " + sim::one_line(all.baseline.scenario.name), cases}});
}

}  // namespace odradek::cli::explore
