// Reports of a visit to the museum (--report): runs with the flaw beside the same with the fix.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/museum/museum.h"
#include "tools/cli/runner/options/report_files.h"

namespace odradek::cli {

// `text`: what the terminal shows.
void write_visits(std::vector<ReportFile> const& files, std::vector<Visit> const& visits,
                  std::string const& text);

}  // namespace odradek::cli
