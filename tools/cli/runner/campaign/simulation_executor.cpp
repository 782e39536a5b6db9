#include "tools/cli/runner/campaign/simulation_executor.h"

#include <fmt/format.h>

#include "tools/cli/host/path_part.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/runner/campaign/folder.h"
#include "tools/cli/runner/runs/determinism.h"

namespace odradek::cli {

RunRecord SimulationExecutor::execute(std::size_t run, RunPlan plan) const
{
    Campaign::Part const& part = campaign_.parts()[campaign_.part_of(run)];
    Sweep const& sweep = campaign_.sweep_of(part);
    plan.cpu_limit_s = options_.run_limit_s;
    Watch watch{interrupted_flag()};
    return execute_run(sweep, sweep.run_of(part.variant, campaign_.seed_of(run)), plan, watch);
}

RunRecord SimulationExecutor::execute(std::size_t run) const
{
    DataPlan data = data_;
    if (!data.directory.empty())
        data.directory += "/" + path_part(campaign_.scenario_of(run).name);
    return execute(
        run,
        {.data = data, .runs_twice = options_.run_twice && is_in_share(run, *options_.run_twice)});
}

RunRecord SimulationExecutor::rerun(std::size_t run) const
{
    return execute(run,
                   {.data = {data_.backend, "", data_.sync}, .out = out_, .requires_folder = true});
}

std::vector<std::size_t> SimulationExecutor::choose_reruns(RunsDone const& done) const
{
    return out_.empty() ? std::vector<std::size_t>{} : runs_to_keep(campaign_, done);
}

void SimulationExecutor::compare(RunRecord& first, RunRecord const& second) const
{
    if (first.outcome != Outcome::broken && second.result.digest != first.result.digest)
        first.divergence = fmt::format("the digest was {}, but a rerun produced {}\n",
                                       first.result.digest, second.result.digest);
}

}  // namespace odradek::cli
