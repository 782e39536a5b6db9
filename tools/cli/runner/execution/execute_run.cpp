#include "tools/cli/runner/execution/execute_run.h"

#include <ctime>
#include <utility>

#include <sys/resource.h>

#include "tools/cli/host/cpu_time.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/runs/cause_search.h"
#include "tools/cli/runner/runs/determinism.h"

namespace odradek::cli {

// Returns the previous limit.
static std::uint64_t exchange_cpu_limit(std::uint64_t seconds)
{
    rlimit limit{};
    getrlimit(RLIMIT_CPU, &limit);
    std::uint64_t const previous = std::exchange(limit.rlim_cur, seconds);
    setrlimit(RLIMIT_CPU, &limit);
    return previous;
}

WorkerCpuLimit::WorkerCpuLimit(std::optional<std::int64_t> seconds, std::int64_t factor)
{
    if (seconds)
        previous_ = exchange_cpu_limit(std::clock() / CLOCKS_PER_SEC + 1 + *seconds * factor);
}

WorkerCpuLimit::~WorkerCpuLimit()
{
    if (previous_)
        exchange_cpu_limit(*previous_);
}

RunRecord run_with_causes(RunRequest request, std::optional<std::int64_t> limit_s, Watch& watch)
{
    // The reruns that find causes must not count against the limit of the run itself.
    constexpr std::int64_t max_reruns = 50;
    kafka::explain::FailedRun const run{request.scenario, request.seed, request.until};
    if (limit_s && !run.scenario->expect.allow_causes.empty()) {
        auto undecided = std::make_shared<kafka::Scenario>(*run.scenario);
        undecided->expect.allow_causes.clear();
        request.scenario = std::move(undecided);
    }
    std::optional<WorkerCpuLimit> limit(std::in_place, limit_s);
    RunRecord record = run_one(request, watch);
    limit.emplace(limit_s, max_reruns);
    std::int64_t const start_us = thread_cpu_us();
    name_causes(record, run);
    record.cpu_us += thread_cpu_us() - start_us;
    return record;
}

RunRequest with_trace(RunRequest request, RunFolder& folder)
{
    request.tracks_delays = true;
    request.story = [&folder, listener = request.story](sim::StoryEvent const& event,
                                                        std::string_view lines) {
        folder.add_story(lines);
        if (listener)
            listener(event, lines);
    };
    request.history = [&folder](kafka::history::History const& history) {
        folder.write_history(history);
    };
    return request;
}

void keep_write_error(RunRecord& record, std::function<void()> const& write)
{
    try {
        write();
    } catch (UserError const& error) {
        if (record.storage_failure.empty())
            record.storage_failure = error.file + ": " + error.message;
    }
}

RunRecord execute_run(Sweep const& sweep, std::size_t run, RunPlan const& plan, Watch& watch)
{
    CrashNote const note("repeat: " + sweep.command(run));
    std::size_t const variant = sweep.variant_of(run);
    RunRequest request = plan.request;
    request.scenario = sweep.variants[variant].scenario;
    request.seed = sweep.seed_of(run);
    RunStorage const storage(plan.data, *request.scenario, request.seed);
    request.storage = storage.get();
    std::optional<RunFolder> folder;
    std::optional<UserError> full_disk;  // The run goes on without its folder.
    try {
        if (!plan.out.empty())
            folder.emplace(plan.out, *request.scenario, request.seed);
    } catch (UserError const& error) {
        if (plan.requires_folder || !is_full_disk(error))
            throw;
        full_disk = error;
    }
    if (folder)
        request = with_trace(request, *folder);
    RunRecord record = plan.names_causes ? run_with_causes(request, plan.cpu_limit_s, watch)
                                         : run_one(request, watch);
    record.variant = variant;
    if (plan.runs_twice) {
        // Two more runs, which are compared event by event.
        WorkerCpuLimit const limit(plan.cpu_limit_s, 4);
        run_twice(record, request, watch.interrupted);
    }
    if (plan.examine)
        plan.examine(record, request);
    auto const save = [&] {
        if (full_disk)
            throw UserError{*full_disk};
        if (folder)
            folder->finish(one_run_json(sweep, record), record);
    };
    if (plan.requires_folder)
        save();
    else
        keep_write_error(record, save);
    return record;
}

}  // namespace odradek::cli
