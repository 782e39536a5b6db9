// The wording of the headroom table, which the formats of an assessment share.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "tools/assess/verdict/assessment.h"

namespace odradek::cli::assess {

inline constexpr std::array headroom_titles{"resource", "now", "without a broker", "without a zone",
                                            "limit"};

std::vector<std::string> headroom_cells(HeadroomRow const& row);  // One for each title.
// The failures and resources that the verdict says nothing about.
std::vector<std::string> untested_parts(Assessment const& result);

}  // namespace odradek::cli::assess
