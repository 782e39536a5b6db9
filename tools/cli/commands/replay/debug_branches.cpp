// The commands of `odradek debug` that change the run, or save it.
#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/concise.h"
#include "tools/cli/commands/replay/debug_session.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/folders/folder.h"
#include "tools/cli/runner/loading/more_steps.h"

namespace odradek::cli {

namespace {

std::set<std::string> names_of_violations(kafka::Cluster const& cluster)
{
    std::set<std::string> names;
    for (kafka::check::Violation const& violation : cluster.violations())
        names.insert(violation.name);
    return names;
}

}  // namespace

kafka::Cluster const& DebugSession::ending()
{
    if (kafka::Cluster const* const finished = walk_.ending())
        return *finished;
    throw UserError{ExitCode::interrupted, "", "the run has not reached its end", ""};
}

AppliedFaults DebugSession::faults() { return {ending(), walk_.whole_scenario()}; }

void DebugSession::require_own_clients(std::string_view command) const
{
    if (walk_.scenario().external)
        refuse_change_of_served_run(fmt::format("`{}`", command));
}

std::string DebugSession::add_step(std::string const& rest)
{
    require_own_clients("do");
    if (rest.empty())
        throw usage_error("do needs a step", R"(such as {"do":"crash","target":"broker:2"})");
    auto longer = with_more_steps(walk_.scenario(), rest, walk_.cluster().now(), "do");
    edits_.push_back({walk_.branch(), walk_.place(), walk_.cluster().now(), "do"});
    walk_.add_steps(std::move(longer));
    return fmt::format(
        "step added at {}; it also applies if you go back and pass this time again\n",
        sim::to_string(walk_.cluster().now()));
}

std::string DebugSession::switch_to(kafka::Scenario const& changed, std::string command)
{
    auto checked = with_settings(changed, {}, command);
    sim::Instant const now = walk_.cluster().now();
    edits_.push_back({walk_.branch(), walk_.place(), now, std::move(command)});
    walk_.follow({std::move(checked)});
    if (edits_.back().place != 0)
        walk_.go_to(now);
    return fmt::format("the run has been repeated up to {}, with new event numbers; every other "
                       "random fault is now a fixed step\n",
                       sim::to_string(walk_.cluster().now()));
}

std::string DebugSession::skip(std::string const& rest)
{
    require_own_clients("skip");
    if (rest.empty())
        throw usage_error("skip needs the number of a fault", "`show faults` lists them");
    return switch_to(faults().without(read_count("skip", rest)), "skip");
}

std::string DebugSession::move(std::string const& rest)
{
    require_own_clients("move");
    auto const [number, time] = first_word_and_rest(rest);
    if (time.empty())
        throw usage_error("move needs the number of a fault, and a time", "as in `move 2 15s`");
    return switch_to(faults().moved(read_count("move", number), printed_time("move", time)),
                     "move");
}

std::string DebugSession::undo(std::string const& /*rest*/)
{
    if (edits_.empty())
        throw usage_error("there is nothing to undo", "`do`, `skip` and `move` change the run");
    Edit const last = std::move(edits_.back());
    edits_.pop_back();
    walk_.follow(last.before);
    walk_.go_to(last.place);
    if (!walk_.over() && walk_.cluster().now() < last.time)
        walk_.go_to(last.time);
    return fmt::format("`{}` is undone; back at {}\n", last.command, sim::to_string(last.time));
}

std::string DebugSession::save(std::string const& rest)
{
    require_own_clients("save");
    if (rest.empty())
        throw usage_error("save needs a file name", "as in `save branch.json`");
    auto const scenario = with_settings(faults().unchanged(), {}, "save");
    std::string const file = write_output(rest, kafka::concise_json(*scenario));
    kafka::Cluster repetition(scenario, walk_.cluster().seed());
    repetition.run();
    bool const is_same = names_of_violations(repetition) == names_of_violations(ending());
    return fmt::format("{}odradek run {}\n",
                       is_same ? "" : "the saved steps violate other invariants than this run\n",
                       shell_word(file));
}

}  // namespace odradek::cli
