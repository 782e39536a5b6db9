// The execution of a campaign's runs, which is where `sweep` and `test` differ. A campaign is every
// scenario variant with every seed, and `run` is an index into it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/random/ratio.h"
#include "tools/cli/runner/campaign/result.h"

namespace odradek::cli {

struct SweepOptions {
    unsigned jobs{1};
    std::optional<std::int64_t> budget_ms;
    std::optional<std::int64_t> run_limit_s;
    std::optional<sim::Ratio> run_twice;  // The fraction of runs for --check-determinism.
    Shard shard;
    bool keep_going{false};
    bool quiet{false};
};

class RunExecutor {
public:
    virtual ~RunExecutor() = default;

    // Called in worker processes. A UserError from execute() ends the command.
    virtual RunRecord execute(std::size_t run) const = 0;
    virtual RunRecord rerun(std::size_t run) const = 0;

    // Called in the main process, in this order. A discarded run was started, but does not count.
    virtual void discard(std::size_t /*run*/) const {}
    virtual std::vector<std::size_t> choose_reruns(RunsDone const& done) const = 0;
    // Records in `first` how its rerun, `second`, differs from it.
    virtual void compare(RunRecord& first, RunRecord const& second) const = 0;
    virtual void finish(RunsDone const& /*done*/) const {}
};

}  // namespace odradek::cli
