// What is counted in a run, by the names it has in JSON and CSV.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "model/cluster/result.h"

namespace odradek::cli {

struct RunCount {
    char const* name;
    std::uint64_t kafka::RunResult::*field;
};

inline constexpr std::array<RunCount, 13> run_counts{{
    {"events", &kafka::RunResult::events},
    {"elections", &kafka::RunResult::elections},
    {"uncleanElections", &kafka::RunResult::unclean_elections},
    {"isrShrinks", &kafka::RunResult::isr_shrinks},
    {"isrExpansions", &kafka::RunResult::isr_expansions},
    {"truncations", &kafka::RunResult::truncations},
    {"processCrashes", &kafka::RunResult::process_crashes},
    {"powerLosses", &kafka::RunResult::power_losses},
    {"faults", &kafka::RunResult::faults},
    {"faultsSkipped", &kafka::RunResult::faults_skipped},
    {"messages", &kafka::RunResult::messages},
    {"bytesOnTheWire", &kafka::RunResult::bytes_on_the_wire},
    {"processHalts", &kafka::RunResult::process_halts},
}};
// In CSV the others stand behind all columns there were before them.
inline constexpr std::size_t first_run_counts = 12;

}  // namespace odradek::cli
