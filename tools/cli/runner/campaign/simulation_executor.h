// Executes the runs of `sweep`. With --out, a rerun of the first failures writes their folders.
#pragma once

#include <string>
#include <utility>

#include "tools/cli/runner/campaign/run_executor.h"
#include "tools/cli/runner/execution/execute_run.h"

namespace odradek::cli {

class SimulationExecutor final : public RunExecutor {
public:
    SimulationExecutor(Campaign const& campaign, SweepOptions const& options, std::string out,
                       DataPlan data)
        : campaign_(campaign), options_(options), out_(std::move(out)), data_(std::move(data))
    {
    }

    RunRecord execute(std::size_t run) const override;
    RunRecord rerun(std::size_t run) const override;
    std::vector<std::size_t> choose_reruns(RunsDone const& done) const override;
    void compare(RunRecord& first, RunRecord const& second) const override;

private:
    RunRecord execute(std::size_t run, RunPlan plan) const;

    Campaign const& campaign_;
    SweepOptions const& options_;
    std::string out_;
    DataPlan data_;
};

}  // namespace odradek::cli
