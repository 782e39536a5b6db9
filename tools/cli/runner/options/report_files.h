// The --report FORMAT=FILE option, which writes files in addition to a command's output. The
// formats html, perfetto and shiviz show runs; some commands have further formats.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

struct ReportFile {
    std::string format;
    std::string path;
    bool shows_progress{false};  // While its runs are recorded.

    bool shows_runs() const;
};

void add_reports(Options& options, std::vector<std::string>& reports);

// Call before running anything. Throws a UserError for invalid syntax, an unknown format or an
// input file (64), or for an unwritable file (74). `extra_formats` lists the command's own formats.
std::vector<ReportFile> read_reports(std::vector<std::string> const& values, bool quiet,
                                     std::vector<std::string_view> const& extra_formats = {});

}  // namespace odradek::cli
