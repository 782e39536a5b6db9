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

std::string case_xml(std::string const& suite, JunitCase const& each)
{
    std::string body;
    if (each.status == JunitCase::Status::skipped)
        body = fmt::format("      <skipped message=\"{}\"/>\n", xml(each.message));
    if (each.status == JunitCase::Status::failed)
        body = fmt::format("      <failure message=\"{}\">{}</failure>\n", xml(each.message),
                           xml(each.text));
    else if (!each.text.empty())
        body += fmt::format("      <system-out>{}</system-out>\n", xml(each.text));
    return fmt::format("    <testcase classname=\"{}\" name=\"{}\" time=\"{}\"{}\n", xml(suite),
                       xml(sim::one_line(each.name)), junit_time(each.ns),
                       body.empty() ? "/>" : ">\n" + body + "    </testcase>");
}

struct JunitTotals {
    std::size_t tests{0};
    std::size_t failures{0};
    std::size_t skipped{0};
    std::optional<std::int64_t> ns;

    void add(JunitCase const& each)
    {
        ++tests;
        failures += each.status == JunitCase::Status::failed;
        skipped += each.status == JunitCase::Status::skipped;
        if (each.ns)
            ns = ns.value_or(0) + *each.ns;
    }
};

}  // namespace

std::string junit_xml(std::vector<JunitSuite> const& suites)
{
    std::string body;
    JunitTotals all;
    for (JunitSuite const& suite : suites) {
        std::string cases;
        JunitTotals own;
        for (JunitCase const& each : suite.cases) {
            cases += case_xml(suite.name, each);
            own.add(each);
            all.add(each);
        }
        if (!suite.output.empty())
            cases += fmt::format("    <system-out>{}</system-out>\n", xml(suite.output));
        body += fmt::format("  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"0\" "
                            "skipped=\"{}\" time=\"{}\">\n{}  </testsuite>\n",
                            xml(suite.name), own.tests, own.failures, own.skipped,
                            junit_time(own.ns), cases);
    }
    return fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                       "<testsuites name=\"odradek\" tests=\"{}\" failures=\"{}\" errors=\"0\" "
                       "time=\"{}\">\n{}</testsuites>\n",
                       all.tests, all.failures, junit_time(all.ns), body);
}

}  // namespace odradek::cli
