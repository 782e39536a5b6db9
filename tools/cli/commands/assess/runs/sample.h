// One run of an assessment, reduced to the cells of the table and its harm.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "tools/cli/commands/assess/plan/plan.h"
#include "tools/cli/commands/assess/plan/setup.h"
#include "tools/cli/commands/assess/runs/harm.h"

namespace odradek::cli::assess {

// With its faults and its seed, so that `odradek run` repeats the run.
using RunScenario = std::shared_ptr<kafka::Scenario const>;

struct Column {
    char const* title;
    char const* key;   // In JSON.
    char const* name;  // In file names.
};
inline constexpr std::array<Column, 4> columns{{{"lost", "lost", "lost"},
                                                {"repeated", "repeated", "repeated"},
                                                {"failed sends", "failedSends", "failed"},
                                                {"delay", "delay", "delay"}}};
inline constexpr std::size_t delay_column = 3;

struct Sample {
    RunScenario scenario;
    bool counts{false};  // The fault happened, and its target had work.
    std::array<std::int64_t, columns.size()> values{};  // Records, and the longest delay in ns.
    sim::Duration write_latency;                        // The median of the slowest producer.
    std::vector<Harm> harms;
    std::uint64_t events{0};

    bool has(Harm const& harm) const;
};

Sample run_sample(Plan const& plan, RunKey const& key, Setup const& setup, Watch& watch);

}  // namespace odradek::cli::assess
