#include "tools/cli/runner/options/report_files.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

static constexpr std::array<std::string_view, 3> formats_of_runs{"html", "perfetto", "shiviz"};

bool ReportFile::shows_runs() const
{
    return std::find(formats_of_runs.begin(), formats_of_runs.end(), format) !=
           formats_of_runs.end();
}

void add_reports(Options& options, std::vector<std::string>& reports)
{
    options.value("--report", reports, "FORMAT=FILE",
                  "Also write a report file: html=report.html for a browser, perfetto=run.pftrace "
                  "for ui.perfetto.dev, or shiviz=run.log for ShiViz. May be repeated.");
}

std::vector<ReportFile> read_reports(std::vector<std::string> const& values, bool quiet,
                                     std::vector<std::string_view> const& extra_formats)
{
    std::vector<std::string_view> formats = extra_formats;
    formats.insert(formats.end(), formats_of_runs.begin(), formats_of_runs.end());
    std::vector<ReportFile> files;
    for (std::string const& report : values) {
        std::size_t const equals = report.find('=');
        if (equals == std::string::npos || equals + 1 == report.size())
            throw usage_error(fmt::format("--report: \"{}\" has no file name", report),
                              fmt::format("use the form --report {}", extra_formats.empty()
                                                                          ? "html=report.html"
                                                                          : "junit=sweep.xml"));
        files.push_back({report.substr(0, equals), report.substr(equals + 1), !quiet});
        choose("--report", files.back().format, formats);
    }
    for (ReportFile const& file : files)
        check_output(file.path);
    return files;
}

}  // namespace odradek::cli
