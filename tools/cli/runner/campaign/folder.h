// What a sweep leaves on disk. `sweep.json` says what is run, with every scenario in full;
// `runs.ndjson` has a line for each run: while the sweep goes on in the order in which they end,
// so that nothing is lost when it is killed, and at its end in order. Then `runs.csv` and
// `result.json` lie beside them, and a folder of each run that failed. No time, host or path of
// this machine is in them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tools/cli/runner/campaign/campaign.h"
#include "tools/cli/runner/campaign/line.h"
#include "tools/cli/runner/campaign/result.h"

namespace odradek::cli {

struct SweepPlan {
    std::unique_ptr<Campaign> campaign;
    Shard shard;
    bool keep_going{false};
    std::string identity;  // Equal for the shards of one sweep, and for nothing else.
    std::string made_by;   // The build that runs it, as the file says it.
};

// What DIR/sweep.json says. UserError (74).
SweepPlan read_plan(std::string const& folder);
bool holds_sweep(std::string const& folder);
// The error message for a folder with another number of runs per search.
std::string strategy_difference(std::uint64_t saved_runs, std::uint64_t wanted_runs);

// What DIR/runs.ndjson says. A line that was torn, or is damaged, is left out: that run is run
// again.
std::vector<RunLine> read_runs(std::string const& folder, Campaign const& campaign);

// In a folder that holds an older sweep, of one that was to be run there and cannot be: UserError
// (74) from now on, until a sweep is run there.
void note_refusal(std::string const& folder, std::string const& command);
void check_not_refused(std::string const& folder);

struct FolderUse {
    Shard shard{};
    bool keep_going{false};
    bool replace{false};  // Another sweep that is there.
    // Who has run it, where it is not this program: SweepPlan::made_by.
    std::string made_by{};
    // For `test`: discards the results of any earlier test, and accepts unrelated files.
    bool restarts{false};
};

class SweepFolder {
public:
    // Makes it, or goes on with it if it holds this very sweep. UserError (74) if it holds anything
    // else that may not be replaced, or somebody else writes into it.
    SweepFolder(std::string path, Campaign const& campaign, FolderUse const& use);
    ~SweepFolder();
    SweepFolder(SweepFolder const&) = delete;
    SweepFolder& operator=(SweepFolder const&) = delete;

    // What an earlier start has left, as read_runs() has it.
    std::vector<RunLine> runs(Campaign const& campaign) const;
    // Is there when it returns, whatever becomes of this process.
    void add(std::string const& line);
    // Puts all in order, as if it had been run in order.
    void finish(CampaignResult const& result, std::string const& csv, std::string const& json);

private:
    std::string path_;
    int runs_{-1};
};

// The runs whose story is kept, at most some of each variant: the first that failed.
std::vector<std::size_t> runs_to_keep(Campaign const& campaign, RunsDone const& done);

}  // namespace odradek::cli
