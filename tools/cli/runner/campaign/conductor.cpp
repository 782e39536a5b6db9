#include "tools/cli/runner/campaign/conductor.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/cli/host/signals.h"
#include "tools/cli/runner/results/search_details.h"

namespace odradek::cli {

namespace {

// A worker's task is "run 12" or "rerun 12".
std::size_t run_of_task(std::string const& task)
{
    return std::stoul(task.substr(task.find(' ') + 1));
}

// A worker responds with a run's line, which is a JSON object, or with a UserError as an array.
std::string worker_response(RunExecutor const& executor, Campaign const& campaign,
                            std::string const& task)
{
    set_exit_code_for_want_of_memory(static_cast<int>(ExitCode::memory));
    RunLine line;
    line.run = run_of_task(task);
    try {
        keep_failure(line.record, [&] {
            line.record =
                task.starts_with("rerun") ? executor.rerun(line.run) : executor.execute(line.run);
        });
    } catch (UserError const& error) {
        return nlohmann::ordered_json::array(
                   {error.code, error.file, error.message, error.suggestion})
            .dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
    }
    line.record.seed = campaign.seed_of(line.run);
    line.laws = laws_of(line.record);
    keep_little(line.record);
    return write_run_line(line, Cost::told);
}

std::optional<UserError> worker_error(Processes::Done const& done)
{
    if (!done.answer.starts_with('['))
        return std::nullopt;
    auto const fields = nlohmann::ordered_json::parse(done.answer);
    return UserError{fields.at(0).get<ExitCode>(), fields.at(1), fields.at(2), fields.at(3)};
}

// The line of a sanitizer's or an assertion's message that does not depend on addresses, if any.
std::string crash_summary(std::string const& final_output)
{
    for (std::string_view const marker :
         {"SUMMARY: ", "runtime error: ", "what():  ", "Assertion "}) {
        std::size_t const at = final_output.find(marker);
        if (at == std::string::npos)
            continue;
        std::size_t const end = std::min(final_output.find('\n', at), final_output.size());
        return ": " + final_output.substr(at, end - at);
    }
    return {};
}

}  // namespace

void send_partial_result(std::size_t run, RunRecord record)
{
    LawsSeen laws = laws_of(record);
    Processes::send_partial(write_run_line({run, std::move(record), std::move(laws)}, Cost::told));
}

Conductor::Conductor(Campaign const& campaign, SweepOptions const& options,
                     RunExecutor const& executor, SweepFolder* folder)
    : campaign_(campaign),
      options_(options),
      executor_(executor),
      folder_(folder),
      runner_(options.jobs, options.quiet, options.budget_ms)
{
}

Processes Conductor::make_workers() const
{
    return {options_.jobs, [this](std::string const& task) {
                return worker_response(executor_, campaign_, task);
            }};
}

void Conductor::resume_from(std::vector<RunLine> lines)
{
    for (RunLine& line : lines) {
        if (line.record.outcome == Outcome::broken)
            continue;
        SearchDetails const& search = search_details(line.record);
        if (search.cut_short ||
            (options_.keep_going && search.counts.runs < campaign_.runs_per_search())) {
            // The search starts again, and this result stands until the search gets further.
            done_.laws.add(campaign_.part_of(line.run), campaign_.turn_of(line.run), line.laws);
            on_partial_result(std::move(line));
        } else {
            if (has_failed(line.record))
                stop_after(campaign_.turn_of(line.run));
            done_.add(campaign_, std::move(line));
        }
    }
    std::erase_if(partial_, [&](auto const& entry) { return done_.records.contains(entry.first); });
    resumed_count_ = done_.records.size();
}

RunsDone Conductor::perform()
{
    std::size_t shard_runs = 0;
    for (std::size_t position = 0; position < campaign_.run_count(); ++position)
        shard_runs += campaign_.is_in(options_.shard, position);
    runner_.totals.runs = shard_runs - resumed_count_;
    run_all();
    for (auto& [run, line] : partial_)
        if (campaign_.turn_of(run) < stop_position_)
            add_result(std::move(line));
    done_.cut_behind(campaign_, stop_position_);
    for (std::size_t position = 0; position < next_position_; ++position)
        if (std::size_t const run = campaign_.run_at(position);
            campaign_.is_in(options_.shard, position) && position != stop_position_ &&
            !done_.records.contains(run))
            executor_.discard(run);
    if (error_ && error_position_ == stop_position_)
        throw UserError{*error_};
    if (folder_failure_.empty())
        rerun_failures();
    runner_.progress.clear();
    return std::move(done_);
}

void Conductor::run_all()
{
    Processes processes = make_workers();
    while (!runner_.must_stop()) {
        while (processes.has_room() && dispatch_next(processes)) {
        }
        if (!is_waiting(processes))
            break;
        for (Processes::Done const& done : processes.wait(200))
            if (done.is_partial)
                on_partial_result(read_run_line(done.answer, campaign_));
            else
                on_worker_done(done);
        show_progress();
    }
}

RunRecord const* Conductor::partial_result(std::size_t run) const
{
    return partial_.contains(run) ? &partial_.at(run).record : nullptr;
}

void Conductor::show_progress()
{
    if (progress_text_) {
        runner_.progress.say(progress_text_());
        return;
    }
    if (!campaign_.is_guided()) {
        runner_.show_progress();
        return;
    }
    std::vector<RunRecord const*> searches;
    for (auto const& [run, record] : done_.records)
        searches.push_back(&record);
    for (auto const& [run, line] : partial_)
        searches.push_back(&line.record);
    runner_.progress.say(fmt::format("{}/{} searches, {}", done_.records.size(),
                                     resumed_count_ + runner_.totals.runs,
                                     search_counts_text(searches)));
}

void Conductor::stop_after(std::size_t position)
{
    if (!options_.keep_going)
        stop_position_ = std::min(stop_position_, position);
}

bool Conductor::dispatch_next(Processes& processes)
{
    while (next_position_ < campaign_.run_count() && next_position_ < stop_position_) {
        std::size_t const position = next_position_++;
        std::size_t const run = campaign_.run_at(position);
        if (!campaign_.is_in(options_.shard, position) || done_.records.contains(run))
            continue;
        processes.give(fmt::format("run {}", run));
        return true;
    }
    return false;
}

bool Conductor::is_waiting(Processes const& processes) const
{
    std::vector<std::string> const tasks = processes.orders();
    return std::any_of(tasks.begin(), tasks.end(), [&](std::string const& task) {
        return campaign_.turn_of(run_of_task(task)) < stop_position_;
    });
}

bool Conductor::exceeded_cpu_limit(Processes::Done const& done) const
{
    return options_.run_limit_s && done.death.ends_with("SIGXCPU");
}

RunLine Conductor::line_of(Processes::Done const& done)
{
    if (done.death.empty())
        return read_run_line(done.answer, campaign_);
    RunLine line;
    line.run = run_of_task(done.order);
    if (auto const partial = partial_.find(line.run); partial != partial_.end()) {
        line = partial->second;  // Keeps the findings from before the worker died.
        if (campaign_.is_guided())
            set_cut_short(line.record, false);
    }
    std::size_t const part = campaign_.part_of(line.run);
    line.record.variant = campaign_.parts()[part].variant;
    line.record.seed = line.record.result.seed = campaign_.seed_of(line.run);
    line.record.outcome = Outcome::broken;
    line.record.error =
        exceeded_cpu_limit(done)
            ? fmt::format("the run exceeded the limit of {} s of CPU time", *options_.run_limit_s)
        : done.death.ends_with(fmt::format(" {}", static_cast<int>(ExitCode::memory)))
            ? too_little_memory
        : done.death.ends_with("SIGKILL") && done.last_words.empty()
            ? "the worker process was killed by SIGKILL, possibly because memory ran out; try "
              "fewer --jobs"
            : "the worker process " + done.death + crash_summary(done.last_words);
    if (!done.last_words.empty() && !options_.quiet) {
        runner_.progress.clear();
        fmt::print(stderr, "odradek: {}: the worker process {}:\n{}\n", campaign_.title(line.run),
                   done.death, done.last_words);
    }
    return line;
}

void Conductor::on_worker_done(Processes::Done const& done)
{
    std::size_t const position = campaign_.turn_of(run_of_task(done.order));
    if (std::optional<UserError> error = worker_error(done)) {
        if (position < stop_position_) {
            if (error->file.empty())
                error->file = campaign_.title(run_of_task(done.order));
            error_ = std::move(error);
            stop_position_ = error_position_ = position;
        }
        return;
    }
    RunLine line = line_of(done);
    RunRecord const& record = line.record;
    ++runner_.totals.runs_done;
    runner_.watch.events += record.result.events;
    runner_.watch.virtual_ns += record.result.end.ns;
    cpu_us_ += record.cpu_us;
    if (has_failed(record))
        ++runner_.totals.failed;
    partial_.erase(line.run);
    add_result(std::move(line));
}

void Conductor::on_partial_result(RunLine line)
{
    if (campaign_.is_guided())
        set_cut_short(line.record, true);
    if (!has_failed(line.record))
        line.record.outcome = Outcome::inconclusive;
    RunLine& known = partial_[line.run];
    if (search_details(line.record).counts.runs >= search_details(known.record).counts.runs)
        known = std::move(line);
}

void Conductor::add_result(RunLine line)
{
    std::size_t const position = campaign_.turn_of(line.run);
    if (has_failed(line.record))
        stop_after(position);
    line.laws = done_.laws.add(campaign_.part_of(line.run), position, line.laws);
    save_line(line);
    done_.records.insert_or_assign(line.run, std::move(line.record));
}

void Conductor::save_line(RunLine const& line)
{
    if (folder_ == nullptr || !folder_failure_.empty())
        return;
    try {
        folder_->add(write_run_line(line, Cost::left_out));
    } catch (UserError const& error) {
        folder_failure_ = error.file + ": " + error.message;
    }
}

void Conductor::rerun_failures()
{
    std::vector<std::size_t> runs = executor_.choose_reruns(done_);
    std::reverse(runs.begin(), runs.end());
    Processes processes = make_workers();
    while (!interrupted_flag() && (!runs.empty() || processes.at_work())) {
        while (processes.has_room() && !runs.empty()) {
            processes.give(fmt::format("rerun {}", runs.back()));
            runs.pop_back();
        }
        for (Processes::Done const& done : processes.wait(200))
            compare(done);
        runner_.progress.say("rerunning failed seeds" + virtual_time_text());
    }
}

void Conductor::compare(Processes::Done const& done)
{
    if (std::optional<UserError> const error = worker_error(done)) {
        folder_failure_ = error->file + ": " + error->message;
        return;
    }
    RunRecord& first = done_.records.at(run_of_task(done.order));
    if (!done.death.empty()) {
        // Tracing slows the rerun, so exceeding the CPU limit now does not show a divergence.
        if (first.outcome != Outcome::broken && !exceeded_cpu_limit(done))
            first.divergence = fmt::format("a rerun {}\n", done.death);
        return;
    }
    executor_.compare(first, read_run_line(done.answer, campaign_).record);
}

}  // namespace odradek::cli
