// The result of `explore` as scenario files, JSON, JUnit XML and an HTML report.
#pragma once

#include <string>
#include <vector>

#include "tools/assess/explore/search/exploration.h"
#include "tools/assess/findings/finding_folder.h"
#include "tools/cli/runner/options/report_files.h"

namespace odradek::cli::explore {

// Writes the scenarios of all findings, and records their paths.
void save_findings(Exploration& all, FindingFolder& folder);

// Schema "odradek/explore/1". `with_cost` adds the search's total numbers of runs and events.
std::string exploration_json(Exploration const& all, bool with_cost);
std::string exploration_junit(Exploration const& all);

// Shows the full run of each confirmed finding.
void write_finding_reports(Exploration const& all, std::vector<ReportFile> const& files,
                           std::string const& command);

}  // namespace odradek::cli::explore
