// --report FORMAT=FILE, as every verb has it: beside what it prints it writes files. html, perfetto
// and shiviz show runs; some verbs have formats of their own, too.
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

// Before anything is run. UserError (64) for what is not FORMAT=FILE with a format there is, (74)
// for a file that could not be written. `more`: the verb's own formats.
std::vector<ReportFile> read_reports(std::vector<std::string> const& typed, bool quiet,
                                     std::vector<std::string_view> const& more = {});

}  // namespace odradek::cli
