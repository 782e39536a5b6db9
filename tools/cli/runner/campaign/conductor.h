// Distributes the runs of a campaign (every scenario variant with every seed) to worker processes,
// collects the results and reruns failures. The death of a worker is a failure of the seed that it
// was running. A run's "position" is its index in the order in which runs are started
// (Campaign::turn_of).
#pragma once

#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/host/processes.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/campaign/folder.h"
#include "tools/cli/runner/campaign/run_executor.h"
#include "tools/cli/runner/runs/campaign_runner.h"

namespace odradek::cli {

// For a long run, such as a guided search or a table of error paths. A worker calls this with the
// result so far, which is reported if the run is cut short.
void send_partial_result(std::size_t run, RunRecord record);

class Conductor {
public:
    Conductor(Campaign const& campaign, SweepOptions const& options, RunExecutor const& executor,
              SweepFolder* folder);

    // Adopts the results of an earlier start. A run with an internal error is tried again, because
    // the machine may have been short of memory.
    void resume_from(std::vector<RunLine> lines);
    // Throws the UserError of the earliest run that has one, unless a failure ends the sweep first.
    RunsDone perform();
    // The run's last partial result; null if it has none. It outlasts an error of perform().
    RunRecord const* partial_result(std::size_t run) const;
    void set_progress_text(std::function<std::string()> text) { progress_text_ = std::move(text); }

    CampaignRunner const& runner() const { return runner_; }
    std::size_t resumed_count() const { return resumed_count_; }
    std::string const& folder_failure() const { return folder_failure_; }  // Or empty.
    std::int64_t cpu_us() const { return cpu_us_; }

private:
    Processes make_workers() const;
    void run_all();
    void stop_after(std::size_t position);
    bool dispatch_next(Processes& processes);
    bool is_waiting(Processes const& processes) const;  // For a run that still counts.
    bool exceeded_cpu_limit(Processes::Done const& done) const;
    RunLine line_of(Processes::Done const& done);
    void on_worker_done(Processes::Done const& done);
    void add_result(RunLine line);
    void on_partial_result(RunLine line);
    void show_progress();
    void save_line(RunLine const& line);  // A full disk ends the saving, but not the sweep.
    void rerun_failures();
    void compare(Processes::Done const& done);

    Campaign const& campaign_;
    SweepOptions const& options_;
    RunExecutor const& executor_;
    SweepFolder* folder_;
    CampaignRunner runner_;
    RunsDone done_;
    std::map<std::size_t, RunLine> partial_;  // Unfinished runs.
    std::function<std::string()> progress_text_;
    std::size_t resumed_count_{0};
    std::size_t next_position_{0};
    std::string folder_failure_;
    std::size_t stop_position_{
        std::numeric_limits<std::size_t>::max()};  // The position that ends the sweep.
    std::optional<UserError> error_;
    std::size_t error_position_{0};
    std::int64_t cpu_us_{0};
};

}  // namespace odradek::cli
