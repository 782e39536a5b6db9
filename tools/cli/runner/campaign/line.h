// What a sweep keeps of a run: one line of JSON, in its results file and on the way from the
// process that ran it. Zeros are left out; laws are in it only where they are news.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/runner/campaign/campaign.h"

namespace odradek::cli {

// By name: whose premise came up in the run, and whose did not.
struct LawsSeen {
    std::vector<std::string> tested;
    std::vector<std::string> untested;
};

struct RunLine {
    std::size_t run{0};
    RunRecord
        record;  // Clients are summed up by workload; what only a single run tells is left out.
    LawsSeen laws;
};

// Without the newline. The cost of a run differs from time to time, so only the files of `test`
// have it.
enum class Cost { told, left_out };
std::string write_run_line(RunLine const& line, Cost cost);

// Throws std::exception for what is no such line, or not of this campaign.
RunLine read_run_line(std::string_view text, Campaign const& campaign);

LawsSeen laws_of(RunRecord const& record);

// Leaves what a line keeps.
void keep_little(RunRecord& record);

}  // namespace odradek::cli
