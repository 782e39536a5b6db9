// Executes one simulated run of a sweep, with its storage, its folder and the reruns that examine
// it. `run`, `risk` and `tune` call this on threads, and `sweep` in worker processes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tools/cli/runner/folders/data_storage.h"
#include "tools/cli/runner/folders/folder.h"

namespace odradek::cli {

struct RunPlan {
    RunRequest request{};  // The sweep supplies the scenario and the seed.
    DataPlan data{"memory", ""};
    std::string out{};            // The parent of the run's folder; empty for no folder.
    bool requires_folder{false};  // A write error is then thrown, instead of kept in the record.
    bool names_causes{true};
    bool runs_twice{false};                     // For --check-determinism.
    std::optional<std::int64_t> cpu_limit_s{};  // Only for a worker process.
    // Adds to the record before the folder saves it.
    std::function<void(RunRecord&, RunRequest const&)> examine{};
};

RunRecord execute_run(Sweep const& sweep, std::size_t run, RunPlan const& plan, Watch& watch);

// Calls `write`, and keeps its UserError as the record's storage failure, unless it has one.
void keep_write_error(RunRecord& record, std::function<void()> const& write);

// The request, changed to write its trace and client history to the folder too.
RunRequest with_trace(RunRequest request, RunFolder& folder);

// Runs within a CPU limit, and finds the causes of the violations.
RunRecord run_with_causes(RunRequest request, std::optional<std::int64_t> limit_s, Watch& watch);

// While it exists, the system ends this process after that much more CPU time, rounded up.
class WorkerCpuLimit {
public:
    explicit WorkerCpuLimit(std::optional<std::int64_t> seconds, std::int64_t factor = 1);
    WorkerCpuLimit(WorkerCpuLimit const&) = delete;
    WorkerCpuLimit& operator=(WorkerCpuLimit const&) = delete;
    ~WorkerCpuLimit();

private:
    std::optional<std::uint64_t> previous_;
};

}  // namespace odradek::cli
