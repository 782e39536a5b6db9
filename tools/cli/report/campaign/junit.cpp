#include "tools/cli/report/campaign/junit.h"

#include <fmt/format.h>

#include "sim/trace/one_line.h"

namespace odradek::cli {

namespace {

// Characters that XML forbids become question marks.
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

std::string junit_time(std::optional<std::int64_t> ns)
{
    return ns ? fmt::format("{}.{:03}", *ns / 1'000'000'000, *ns / 1'000'000 % 1000) : "0";
}

std::string case_xml(std::string const& suite, JunitCase const& test_case)
{
    std::string body;
    if (test_case.status == JunitCase::Status::skipped)
        body = fmt::format("      <skipped message=\"{}\"/>\n", xml(test_case.message));
    if (test_case.status == JunitCase::Status::failed)
        body = fmt::format("      <failure message=\"{}\">{}</failure>\n", xml(test_case.message),
                           xml(test_case.text));
    else if (!test_case.text.empty())
        body += fmt::format("      <system-out>{}</system-out>\n", xml(test_case.text));
    return fmt::format("    <testcase classname=\"{}\" name=\"{}\" time=\"{}\"{}\n", xml(suite),
                       xml(sim::one_line(test_case.name)), junit_time(test_case.ns),
                       body.empty() ? "/>" : ">\n" + body + "    </testcase>");
}

struct JunitTotals {
    std::size_t tests{0};
    std::size_t failures{0};
    std::size_t skipped{0};
    std::optional<std::int64_t> ns;

    void add(JunitCase const& test_case)
    {
        ++tests;
        failures += test_case.status == JunitCase::Status::failed;
        skipped += test_case.status == JunitCase::Status::skipped;
        if (test_case.ns)
            ns = ns.value_or(0) + *test_case.ns;
    }
};

}  // namespace

std::string junit_xml(std::vector<JunitSuite> const& suites)
{
    std::string body;
    JunitTotals totals;
    for (JunitSuite const& suite : suites) {
        std::string cases;
        JunitTotals suite_totals;
        for (JunitCase const& test_case : suite.cases) {
            cases += case_xml(suite.name, test_case);
            suite_totals.add(test_case);
            totals.add(test_case);
        }
        if (!suite.output.empty())
            cases += fmt::format("    <system-out>{}</system-out>\n", xml(suite.output));
        body += fmt::format("  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"0\" "
                            "skipped=\"{}\" time=\"{}\">\n{}  </testsuite>\n",
                            xml(suite.name), suite_totals.tests, suite_totals.failures,
                            suite_totals.skipped, junit_time(suite_totals.ns), cases);
    }
    return fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                       "<testsuites name=\"odradek\" tests=\"{}\" failures=\"{}\" errors=\"0\" "
                       "time=\"{}\">\n{}</testsuites>\n",
                       totals.tests, totals.failures, junit_time(totals.ns), body);
}

}  // namespace odradek::cli
