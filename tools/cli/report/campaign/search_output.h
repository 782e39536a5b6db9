// The parts of a sweep's output that differ with --strategy guided. Each seed is then a search:
// many runs that add steps, such as faults, to the timeline.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "tools/cli/output/screen.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/campaign/result.h"
#include "tools/cli/runner/options/report_files.h"
#include "tools/cli/runner/results/variants_table.h"

namespace odradek::cli {

Table search_table(std::vector<VariantRuns> const& variants);

// Each cause in each variant, from the search that needed the fewest steps.
ScreenSection search_failure_section(CampaignResult const& result, Paint const& paint);
std::string every_search_failure(CampaignResult const& result, Paint const& paint);

void add_searches_json(nlohmann::ordered_json& json, CampaignResult const& result);
std::string searches_csv(CampaignResult const& result);

// The reports that show runs: HTML, Perfetto and ShiViz.
void write_search_reports(std::vector<ReportFile> const& files, std::string const& title,
                          CampaignResult const& result);

}  // namespace odradek::cli
