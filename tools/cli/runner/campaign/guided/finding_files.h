// The scenario files that reproduce the findings of a guided sweep.
#pragma once

#include <memory>
#include <string>

#include "tools/cli/runner/campaign/result.h"
#include "tools/cli/runner/results/search_details.h"

namespace odradek::cli {

inline constexpr char const* default_findings_folder = "odradek-findings";

// Names the scenario and its file: "orders-seed1-run37".
std::string finding_name(kafka::Scenario const& searched, std::uint64_t seed, std::uint64_t run);

// Throws std::runtime_error if the text is not a valid scenario.
std::shared_ptr<kafka::Scenario const> read_finding(std::string const& text);

// Sets the `file` of each finding, and never overwrites a file. A write error is only a warning,
// because the failure must still be reported.
void save_findings(Campaign const& campaign, RunsDone& done, std::string const& out);

// Findings with the same key are the same kind of failure.
std::string finding_key(std::string const& name, std::string const& error);

}  // namespace odradek::cli
