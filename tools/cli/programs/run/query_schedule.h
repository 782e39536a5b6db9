// Repeats the scenario's database queries during the drain phase, in which the programs finish
// their work without faults. The delivery checks can then see whether rows still appear.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/cli/programs/run/command_output.h"
#include "tools/cli/programs/run/launch_builder.h"
#include "tools/cli/programs/run/program_cluster.h"

namespace odradek::cli {

// Converts a query's output to an input for the cluster. `query` is its index in the scenario.
kafka::ExternalInput query_result(kafka::Scenario const& scenario, std::uint32_t query,
                                  CommandOutput const& output);

class QuerySchedule {
public:
    QuerySchedule(ProgramCluster& cluster, LaunchBuilder const& launches);

    sim::Instant next_start() const { return next_start_; }  // Never, while a query runs.
    // The caller must start the returned query, and pass its output to on_result().
    std::optional<supervisor::Launch> take_due_query();
    void on_result(CommandOutput const& output);

private:
    ProgramCluster& cluster_;
    LaunchBuilder const& launches_;
    std::uint32_t query_{0};
    sim::Instant next_start_;
};

}  // namespace odradek::cli
