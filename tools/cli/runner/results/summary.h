// The default output of `run` and of a sweep of one file, on one screen: verdict, cause, a small
// table and the next command. result_text.h has the full result.
#pragma once

#include <string>

#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/options/arguments.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// `next` is the suggested command, or empty.
std::string run_summary(Report const& report, std::string const& next, Paint const& paint);
// The same without the last line.
std::string summary_body(Report const& report, std::string const& next, Paint const& paint);

// A command that examines the run that the summary describes. `traced`: --story was already given.
std::string suggested_command(Report const& report, bool traced);

// Prints the result in the requested format, and reports incomplete files on stderr.
void print_run_result(Report const& report, OutputArguments const& arguments, bool traced = false);

}  // namespace odradek::cli
