// Is a run the same run every time? It is run twice at once, in one process, while memory is laid
// out otherwise for the second: what depends on an address, on the order of a hash table, on memory
// that nobody has written or on state outside the world shows in the first event that differs.
#pragma once

#include <atomic>
#include <cstdint>
#include <string_view>

#include "sim/random/ratio.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// "5%", "0.05"; empty: all.
bool is_share(std::string_view text);
sim::Ratio read_share(std::string_view option, std::string_view text);
// Spread evenly over the runs, numbered from 0; always the first.
bool is_in_share(std::uint64_t run, sim::Ratio share);

// Says in the record of a run what it has found. Nothing is done when the run broke.
void run_twice(RunRecord& record, RunRequest const& request, std::atomic<bool> const& interrupted);

}  // namespace odradek::cli
