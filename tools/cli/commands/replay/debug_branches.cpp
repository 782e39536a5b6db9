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
#include "tools/cli/output/counted.h"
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
    if (kafka::Cluster const* const finished = cursor_->ending())
        return *finished;
    throw UserError{ExitCode::interrupted, "", "the run has not reached its end", ""};
}

AppliedFaults DebugSession::faults() { return {ending(), cursor_->simulation().steps()}; }

void DebugSession::require_own_clients(std::string_view command) const
{
    if (cursor_->cluster().scenario().external)
        refuse_change_of_served_run(fmt::format("`{}`", command));
}

void DebugSession::restart(AppliedSteps const& steps)
{
    cursor_ = std::make_unique<RunCursor>(steps, cursor_->cluster().seed(), telling_);
}

std::string DebugSession::change(std::string const& text)
{
    std::optional<FaultEdit> const edit = read_fault_edit(text);
    Edit undoing{cursor_->simulation().steps(), cursor_->position(), cursor_->cluster().now(),
                 edit ? first_word_and_rest(text).first : "do"};
    require_own_clients(undoing.command);
    if (!edit) {
        std::size_t const replaced = cursor_->add_steps(steps_in_change(text), "do");
        edits_.push_back(std::move(undoing));
        return fmt::format(
            "step added at {}; it also applies if you go back and pass this time again\n{}",
            sim::to_string(cursor_->cluster().now()),
            replaced == 0 ? ""
                          : fmt::format("it replaces {} that you had added later in the run\n",
                                        counted(replaced, "step")));
    }
    restart(AppliedSteps{faults().edited(*edit)});
    if (undoing.position != 0)
        cursor_->go_to(undoing.time);
    edits_.push_back(std::move(undoing));
    return fmt::format("the run has been repeated up to {}, with new event numbers; every other "
                       "random fault is now a fixed step\n",
                       sim::to_string(cursor_->cluster().now()));
}

std::string DebugSession::add_step(std::string const& rest) { return change("do " + rest); }
std::string DebugSession::skip(std::string const& rest) { return change("skip " + rest); }
std::string DebugSession::move(std::string const& rest) { return change("move " + rest); }

std::string DebugSession::undo(std::string const& /*rest*/)
{
    if (edits_.empty())
        throw usage_error("there is nothing to undo", "`do`, `skip` and `move` change the run");
    Edit const last = std::move(edits_.back());
    edits_.pop_back();
    restart(last.before);
    cursor_->go_to(last.position);
    if (!cursor_->over() && cursor_->cluster().now() < last.time)
        cursor_->go_to(last.time);
    return fmt::format("`{}` is undone; back at {}\n", last.command, sim::to_string(last.time));
}

std::string DebugSession::save(std::string const& rest)
{
    require_own_clients("save");
    if (rest.empty())
        throw usage_error("save needs a file name", "as in `save branch.json`");
    auto const scenario = with_settings(faults().unchanged(), {}, "save");
    std::string const file = write_output(rest, kafka::concise_json(*scenario));
    kafka::Cluster repetition(scenario, cursor_->cluster().seed());
    repetition.run();
    bool const is_same = names_of_violations(repetition) == names_of_violations(ending());
    return fmt::format("{}odradek run {}\n",
                       is_same ? "" : "the saved steps violate other invariants than this run\n",
                       shell_word(file));
}

}  // namespace odradek::cli
