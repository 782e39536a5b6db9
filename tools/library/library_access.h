// Connects the library's public classes with each other and with the model.
#pragma once

#include <cstdint>
#include <memory>
#include <span>

#include "model/causes/attribution.h"
#include "model/cluster/cluster.h"
#include "tools/cli/host/user_error.h"
#include "tools/library/odradek/simulation.h"

namespace odradek {

struct LibraryAccess {
    using State = Simulation::State;

    // Throws SimulationError if the scenario has several variants.
    static std::shared_ptr<kafka::Scenario const> const& only_variant(Scenario const& scenario);
    static std::string repeat_command(Scenario const& scenario, std::uint64_t seed);
    static Simulation simulation(std::unique_ptr<State> state);
    static State& state(Simulation const& simulation) { return simulation.state(); }
};

// Finds and accepts the causes of a failure by repeating `run`, unless its scenario is null.
Run public_run(kafka::explain::FailedRun const& which, kafka::RunResult& result);

// The findings and the repeat command, without a heading. Only evidence and causes are indented.
std::vector<std::string> failure_lines(Run const& run);

// Makes all runs of one call inconclusive if a step or a `sometimes` took effect in none of them.
void doubt_unreached(std::span<kafka::Findings const> findings, std::span<Run> runs);

SimulationError simulation_error(cli::UserError const& error);
void write_scenario_file(std::string const& path, std::string const& json);

}  // namespace odradek
