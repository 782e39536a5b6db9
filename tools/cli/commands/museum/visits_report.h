// The files of `odradek museum --report`, which compare runs with the bug and with the fix.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/museum/museum.h"
#include "tools/cli/runner/options/report_files.h"

namespace odradek::cli {

// Each visit has the runs of one bug. `text` is the terminal output.
void write_visits(std::vector<ReportFile> const& files, std::vector<Visit> const& visits,
                  std::string const& text);

}  // namespace odradek::cli
