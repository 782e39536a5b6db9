#include "tools/cli/commands/replay/debug_session.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/cluster/findings/finding_list.h"
#include "model/scenario/conditions/event_table.h"
#include "tools/cli/commands/replay/narrow_text.h"
#include "tools/cli/commands/replay/run_change.h"
#include "tools/cli/commands/replay/state_text.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/more_steps.h"
#include "tools/cli/runner/results/story_choice.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

namespace {

constexpr std::size_t reasons_at_most = 8;

// How often, or how many; empty: `otherwise`.
std::uint64_t count_or(std::string const& text, std::uint64_t otherwise)
{
    if (text.empty())
        return otherwise;
    if (std::optional<std::uint64_t> const count = whole_number(text))
        return *count;
    throw usage_error(fmt::format("\"{}\" is not a number", text));
}

// Of Linux; elsewhere nobody can tell, and a signal does no harm to a debugger.
bool is_traced()
{
    std::ifstream status("/proc/self/status");
    std::string word;
    while (status >> word)
        if (word == "TracerPid:" && status >> word)
            return word != "0";
    return !std::filesystem::exists("/proc/self/status");
}

}  // namespace

struct DebugSession::Command {
    std::string_view name;
    std::string_view arguments;
    std::string_view doc;
    std::string (DebugSession::*perform)(std::string const& rest);
};

// The first letters of a name are enough; of two that begin alike, the first is meant.
std::vector<DebugSession::Command> const& DebugSession::commands()
{
    static std::vector<Command> const all{
        {"step", "[N]", "advance to the next event that appears in the trace", &DebugSession::step},
        {"next", "[NAME]",
         "advance to the next traced event of a node, partition, group or transactional id "
         "(default: the current node)",
         &DebugSession::next},
        {"event", "[N]", "advance one event, traced or not", &DebugSession::event},
        {"run", "", "continue to the event that decides the next violation, or to the end",
         &DebugSession::run},
        {"run", "TIME", "go forward or back to a time such as 20s", &DebugSession::run},
        {"run", "#N", "go forward or back to event N", &DebugSession::run},
        {"run", "CONDITION",
         "continue until an event such as LeaderElected, or a `when` condition such as "
         "{\"metric\":...}",
         &DebugSession::run},
        {"back", "[N]", "go back to the previous traced event", &DebugSession::back},
        {"back", "CONDITION",
         "go back to the last time that it became true, or to the previous traced event of a name",
         &DebugSession::back},
        {"why", "[N|#N]", "list up to N causes of the current event, or the causes of event #N",
         &DebugSession::why},
        {"show", "", "show an overview of all processes", &DebugSession::show},
        {"show", "WHAT [NAME]",
         "show one of: node, partition, segments, group, quorum, transaction, clients, disks, "
         "violations",
         &DebugSession::show},
        {"show", "records PARTITION [BROKER] [OFFSET]",
         "list a replica's records (default: the last ones of the leader)", &DebugSession::show},
        {"show", "messages [NODE]", "list the messages in flight", &DebugSession::show},
        {"show", "faults", "list the past, active and coming faults, with numbers",
         &DebugSession::show},
        {"show", "event", "show the complete trace of the current event", &DebugSession::show},
        {"do", "STEP", "inject a step now, such as {\"do\":\"crash\",\"target\":\"broker:2\"}",
         &DebugSession::add_step},
        {"skip", "N", "repeat the run without fault N", &DebugSession::skip},
        {"move", "N TIME", "repeat the run with fault N at another time", &DebugSession::move},
        {"undo", "", "revert the last do, skip or move", &DebugSession::undo},
        {"save", "FILE", "write the changed run as a scenario", &DebugSession::save},
        {"gdb", "[#N]", "break into the debugger before event N, or print how to start one",
         &DebugSession::gdb},
        {"help", "", "show this list", &DebugSession::help},
        {"quit", "", "exit (same as Ctrl-D)", &DebugSession::quit},
    };
    return all;
}

DebugSession::DebugSession(NamedRun const& run, sim::Telling telling)
    : given_(run.given),
      settings_(run.over_name),
      telling_(telling),
      cursor_(std::make_unique<RunCursor>(AppliedSteps{run.scenario}, run.seed, telling))
{
}

std::vector<std::string> DebugSession::completions(std::string const& before)
{
    auto const [command, rest] = first_word_and_rest(before);
    std::vector<std::string> words;
    if (command.empty()) {
        for (Command const& known : commands())
            words.emplace_back(known.name);
        return words;
    }
    words = names_so_far(cursor_->cluster());
    if (command == "show" && rest.empty()) {
        words.insert(words.end(), {"event", "faults"});
        for (std::string_view const kind : kinds_of_state())
            words.emplace_back(kind);
    }
    if (command == "run" || command == "back")
        for (kafka::Word const& event : kafka::known_events())
            words.emplace_back(event.name);
    return words;
}

std::string DebugSession::perform(std::string const& line)
{
    auto const [name, arguments] = first_word_and_rest(line);
    if (name.empty())
        return {};
    std::vector<std::string_view> names;
    for (Command const& command : commands()) {
        if (command.name.starts_with(name)) {
            std::string text = (this->*command.perform)(arguments);
            // It says what to type, in one line.
            return command.name == "gdb" || command.name == "save" ? text : in_narrow_lines(text);
        }
        names.push_back(command.name);
    }
    throw usage_error(fmt::format("unknown command \"{}\"", name),
                      kafka::did_you_mean(kafka::nearest_names(name, names)));
}

std::string DebugSession::help(std::string const& /*rest*/)
{
    std::string text;
    for (Command const& command : commands())
        text += paragraph(fmt::format("  {} {}", command.name, command.arguments), 21, command.doc,
                          narrow_width);
    return text;
}

std::string DebugSession::what_happened(kafka::Condition const* condition)
{
    kafka::Cluster& cluster = cursor_->cluster();
    if (cursor_->over()) {
        RunRecord record;
        conclude(cluster, {}, record);
        std::string doubts;
        kafka::Findings const* const findings = &record.result.findings;
        for (kafka::Finding const& doubt : kafka::never_reached({&findings, 1}))
            doubts += doubt.what + "\n";
        if (!doubts.empty() &&
            (record.outcome == Outcome::held || record.outcome == Outcome::expected))
            record.outcome = Outcome::inconclusive;
        return fmt::format("the run ended at {}: {}\n", sim::to_string(cluster.now()),
                           record.outcome == Outcome::held ? "ok" : to_string(record.outcome)) +
               doubts + state_text(cursor_->simulation(), "violations");
    }
    if (cursor_->position() == 0)
        return "before the first event\n";
    std::vector<sim::StoryEvent> const& told = cursor_->trace().told();
    std::string text = numbered_lines(told.empty() ? cursor_->full_trace() : told);
    if (text.empty())
        text = fmt::format("{:>14}  internal event; `step` advances to the next decision  #{}\n",
                           sim::to_string(cluster.last().event.time), cursor_->last_event());
    if (told.empty() || condition != nullptr)
        text += named_events_text(cursor_->simulation(), notes_at_most, condition);
    return text;
}

void DebugSession::go_on(std::function<bool()> const& enough)
{
    while (cursor_->step() && !enough())
        if (interrupted_flag())
            return;
}

std::string DebugSession::step(std::string const& rest)
{
    for (std::uint64_t i = count_or(rest, 1); i != 0 && !cursor_->over() && !interrupted_flag();
         --i)
        go_on([this] { return !cursor_->trace().told().empty(); });
    return what_happened();
}

std::string DebugSession::next(std::string const& rest)
{
    std::string name = rest;
    if (name.empty() && !cursor_->trace().in_words().empty())
        name = cursor_->trace().in_words().front().node;
    std::vector<std::string> const known = names_so_far(cursor_->cluster());
    if (!rest.empty() && std::find(known.begin(), known.end(), rest) == known.end()) {
        std::string const meant =
            kafka::did_you_mean(kafka::nearest_names(rest, {known.begin(), known.end()}));
        throw usage_error(fmt::format("\"{}\" does not exist at this time", rest),
                          meant.empty() ? "`show` lists the names" : meant);
    }
    go_on([&] {
        return std::any_of(cursor_->trace().told().begin(), cursor_->trace().told().end(),
                           [&](sim::StoryEvent const& event) {
                               return rest.empty() ? event.node == name
                                                   : !part_about(event, name).notes.empty();
                           });
    });
    return what_happened();
}

std::string DebugSession::event(std::string const& rest)
{
    for (std::uint64_t i = count_or(rest, 1); i != 0 && !cursor_->over() && !interrupted_flag();
         --i)
        cursor_->step();
    return what_happened();
}

void DebugSession::go_to_event(std::uint64_t number)
{
    if (std::optional<std::uint64_t> const place = cursor_->position_of(number)) {
        cursor_->go_to(*place);
        return;
    }
    std::uint64_t const here = cursor_->position();
    go_on([&] { return cursor_->last_event() == number; });
    if (cursor_->position_of(number) || interrupted_flag())
        return;
    cursor_->go_to(here);
    throw usage_error(fmt::format("this run has no event {}", number));
}

// Some violations are detected only at the end, so the end says where to stop.
std::string DebugSession::run_to_violation()
{
    std::map<std::uint64_t, std::string> by_event;
    for (kafka::check::Violation const& violation : ending().violations())
        if (auto const decisive = violation.decisive())
            by_event[decisive->event] += violation_text(violation);
    std::string decided;
    go_on([&] {
        if (auto const found = by_event.find(cursor_->last_event()); found != by_event.end())
            decided = found->second;
        return !decided.empty();
    });
    if (decided.empty())
        return what_happened();
    return "stopped at an invariant violation\n" + what_happened() + decided;
}

std::string DebugSession::run(std::string const& rest)
{
    if (rest.empty())
        return run_to_violation();
    if (rest.starts_with('#')) {
        go_to_event(read_event("run", rest));
        return what_happened();
    }
    if (rest.front() >= '0' && rest.front() <= '9') {
        cursor_->go_to(printed_time("run", rest));
        std::string const last = what_happened();
        return cursor_->over() ? last
                               : fmt::format("{}; last event:\n{}",
                                             sim::to_string(cursor_->cluster().now()), last);
    }
    conditions_.push_back(
        read_condition(cursor_->simulation().steps().with_parsed_steps(), rest, "run"));
    std::size_t const number = cursor_->cluster().watch(*conditions_.back());
    if (cursor_->cluster().seen(number) != 0)
        return "the condition is already true\n";
    go_on([&] { return cursor_->cluster().seen(number) != 0; });
    return (cursor_->cluster().seen(number) != 0 ? "stopped, condition reached: "
                                                 : "condition not reached: ") +
           rest + "\n" + what_happened(conditions_.back().get());
}

std::string DebugSession::back_to(std::string const& wanted)
{
    bool is_named = false;
    auto const test_of_name = [&](kafka::Cluster& cluster) -> RunCursor::Test {
        cluster.listen(
            [&](sim::StoryEvent const& event) {
                is_named = is_named || !part_about(event, wanted).notes.empty();
            },
            telling_);
        return [&] { return std::exchange(is_named, false); };
    };
    auto const test_of_condition = [&](kafka::Cluster& cluster) -> RunCursor::Test {
        conditions_.push_back(
            read_condition(cursor_->simulation().steps().with_parsed_steps(), wanted, "back"));
        return [&cluster, number = cluster.watch(*conditions_.back()),
                before = std::uint64_t{0}]() mutable {
            return std::exchange(before, cluster.seen(number)) != cluster.seen(number);
        };
    };
    bool const is_name = std::ranges::contains(names_so_far(cursor_->cluster()), wanted);
    std::uint64_t const place = is_name ? cursor_->last_position_where(test_of_name)
                                        : cursor_->last_position_where(test_of_condition);
    if (interrupted_flag())
        return {};
    if (place == 0)
        return fmt::format("not found before this event: {}\n", wanted);
    cursor_->go_to(place);
    return what_happened(is_name ? nullptr : conditions_.back().get());
}

std::string DebugSession::back(std::string const& rest)
{
    if (rest.find_first_not_of("0123456789") != std::string::npos)
        return back_to(rest);
    std::uint64_t place = cursor_->position();
    for (std::uint64_t i = count_or(rest, 1); i != 0 && place != 0; --i)
        place = cursor_->last_traced_before(place);
    cursor_->go_to(place);
    return what_happened();
}

std::string DebugSession::why(std::string const& rest)
{
    bool const names_event = rest.starts_with('#');
    std::uint64_t const number = names_event ? read_event("why", rest) : cursor_->last_event();
    if (!cursor_->position_of(number))
        throw usage_error(fmt::format("event {} has not happened yet", number),
                          fmt::format("use `run #{}` to advance to it", number));
    std::uint64_t const count = count_or(names_event ? std::string{} : rest, reasons_at_most);
    RunCursor::Causes const reasons = cursor_->causes_of(number, count + 1);
    return (reasons.is_complete ? "" : "  earlier causes are omitted; `why 50` shows more\n") +
           numbered_lines(reasons.events);
}

std::string DebugSession::show(std::string const& rest)
{
    std::string const what = first_word_and_rest(rest).first;
    if (what == "event") {
        std::string text;
        for (sim::StoryEvent const& each : cursor_->full_trace())
            text += numbered_lines(each, each.notes.size());
        return text + named_events_text(cursor_->simulation(), SIZE_MAX);
    }
    if (what == "faults" || what == "fault")
        return faults().text(cursor_->cluster().now());
    return state_text(cursor_->simulation(), rest);
}

std::string DebugSession::gdb_command(std::uint64_t event) const
{
    std::error_code error;
    std::filesystem::path const program = std::filesystem::read_symlink("/proc/self/exe", error);
    // Everything that a process is given comes through one of these.
    constexpr char const* handlers =
        R"(^odradek::kafka::\(Server\|Producer\|Reader\|Admin\|Transformer\)::on_)";
    return fmt::format("gdb -ex run -ex 'rbreak {}' -ex continue --args {} debug {}{} "
                       "--break-at-event {}",
                       handlers, error ? "odradek" : shell_word(program.string()),
                       shell_word(given_), settings_, event);
}

std::string DebugSession::break_at(std::uint64_t event)
{
    if (!edits_.empty() && !is_traced())
        throw usage_error("a new process would not have the changes of this run",
                          "`save` it, and debug that file");
    go_to_event(event);
    if (!is_traced())
        return what_happened() +
               fmt::format("no debugger is attached; this command starts gdb and stops in the "
                           "event's handler (a debug build also shows the source):\n  {}\n",
                           gdb_command(event));
    cursor_->go_to(cursor_->position() - 1);
    std::raise(SIGTRAP);  // The event is handled next.
    cursor_->step();
    return what_happened();
}

std::string DebugSession::gdb(std::string const& rest)
{
    return break_at(rest.empty() ? cursor_->last_event() : read_event("gdb", rest));
}

std::string DebugSession::quit(std::string const& /*rest*/)
{
    ended_ = true;
    return {};
}

}  // namespace odradek::cli
