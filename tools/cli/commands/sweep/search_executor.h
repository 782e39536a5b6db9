// Executes `sweep --strategy guided`: each run of the campaign is one sequential search.
#pragma once

#include "tools/cli/runner/campaign/run_executor.h"

namespace odradek::cli {

class SearchExecutor final : public RunExecutor {
public:
    SearchExecutor(Campaign const& campaign, SweepOptions const& options)
        : campaign_(campaign), options_(options)
    {
    }

    RunRecord execute(std::size_t run) const override;

    // A search confirms its own findings, so it needs no rerun.
    RunRecord rerun(std::size_t run) const override { return execute(run); }
    std::vector<std::size_t> choose_reruns(RunsDone const& /*done*/) const override { return {}; }
    void compare(RunRecord& /*first*/, RunRecord const& /*second*/) const override {}

private:
    Campaign const& campaign_;
    SweepOptions const& options_;
};

}  // namespace odradek::cli
