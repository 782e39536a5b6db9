// `odradek debug RUN`: reads commands, from somebody who types or from a script, and prints what
// tools/cli/commands/replay/debug_session.h answers.
#include <cerrno>
#include <cstdio>
#include <iostream>
#include <optional>
#include <sstream>
#include <string>
#include <thread>

#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include "sim/ensure.h"
#include "tools/cli/commands/replay/debug_session.h"
#include "tools/cli/commands/replay/narrow_text.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/error_text.h"
#include "tools/cli/output/typed_line.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/library/json_lines.h"

namespace odradek::cli {

namespace {

struct DebugArguments : ScenarioArguments {
    std::string until;
    std::string script;  // debug
    std::string break_at;
    std::string event;
    std::vector<std::string> then;
    bool json_lines{false};
};

// A mistake of somebody who types is answered, and he types again.
void converse(DebugSession& session)
{
    fmt::print("Type `help` to list the commands. An empty line repeats the last command.\n");
    std::string last;
    while (!session.ended()) {
        std::optional<std::string> const line = typed_line(
            "(odradek) ", [&](std::string const& before) { return session.completions(before); });
        if (!line) {
            fmt::print("\n");
            return;
        }
        if (line->find_first_not_of(" \t") != std::string::npos)
            last = *line;
        try {
            fmt::print("{}", session.perform(last));
        } catch (UserError const& error) {
            fmt::print("{}",
                       in_narrow_lines(error.message + (error.suggestion.empty() ? "" : "; ") +
                                       error.suggestion));
        } catch (sim::BrokenLaw const& broken) {
            fmt::print("{}\n", sim::to_string(broken));  // What led there can be looked at.
        }
        if (interrupted_flag())
            fmt::print("interrupted\n");
    }
}

// The first mistake in a script ends it.
ExitCode follow(DebugSession& session, std::istream& script, std::string const& name)
{
    std::string line;
    for (int number = 1; !session.ended() && std::getline(script, line); ++number) {
        if (line.starts_with('#'))
            continue;
        try {
            fmt::print("{}", session.perform(line));
        } catch (UserError const& error) {
            report(
                {error.code, fmt::format("{}:{}", name, number), error.message, error.suggestion},
                false, "The debugger's command `help` lists its commands.");
            return error.code;
        }
        if (interrupted_flag())
            return ExitCode::interrupted;
    }
    return ExitCode::held;
}

}  // namespace

// A request can take hours, during which nothing else would notice that the client was killed.
static void exit_when_output_closes()
{
    std::thread([] {
        pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};  // Waits only for an error.
        while (poll(&output, 1, -1) < 0)
            if (errno != EINTR)
                return;
        _exit(number(ExitCode::io, ExitCodeStyle::plain));
    }).detach();
}

static ExitCode debug(DebugArguments const& arguments)
{
    if (arguments.json_lines) {
        if (!arguments.files.empty() || !arguments.script.empty() || !arguments.set.empty() ||
            !arguments.seed.empty() || !arguments.variant.empty() || !arguments.break_at.empty() ||
            !arguments.until.empty() || !arguments.event.empty() || !arguments.then.empty())
            throw usage_error("--json-lines takes no run and no other option",
                              "each request on stdin names its scenario");
        exit_when_output_closes();
        std::ios::sync_with_stdio(false);  // Otherwise each byte of a request is a locked call.
        serve_json_lines(std::cin, std::cout);
        return ExitCode::held;
    }
    if (arguments.files.empty())
        throw usage_error("debug needs a run",
                          "pass a scenario, a run folder or a quoted `odradek run` command");
    if (arguments.files.size() > 1)
        throw usage_error(fmt::format("unexpected argument \"{}\"", arguments.files[1]),
                          "put the whole `odradek run` command in quotes");
    if (!arguments.until.empty() && !arguments.event.empty())
        throw usage_error("--until and --event cannot be used together");
    std::string const& script = arguments.script;
    if (arguments.files.front() == "-" && script.empty())
        throw usage_error("the scenario and the commands cannot both come from stdin",
                          "use --script FILE to read the commands from a file");
    std::istringstream file(script.empty() ? "" : read_text_file(script));
    catch_interrupts();
    catch_crashes(number(ExitCode::internal, ExitCodeStyle::plain));
    NamedRun const run = find_run(arguments.files.front(), {arguments.seed, arguments.variant,
                                                            arguments.set, arguments.quiet});
    if (!arguments.quiet)
        run.warn_of_other_build();
    DebugSession session(run,
                         arguments.verbose ? sim::Telling::everything : sim::Telling::decisions);
    if (!arguments.until.empty()) {
        sim::Instant const time = read_time("--until", arguments.until);
        fmt::print("{}", session.perform(fmt::format("run {}ns", time.ns)));
    }
    if (!arguments.event.empty())
        fmt::print("{}",
                   session.perform(fmt::format("run #{}", read_event("--event", arguments.event))));
    for (std::string const& change : arguments.then)
        fmt::print("{}", in_narrow_lines(session.change(change)));
    if (!arguments.break_at.empty())
        fmt::print("{}", session.break_at(read_event("--break-at-event", arguments.break_at)));
    if (!script.empty())
        return follow(session, file, script);
    if (isatty(STDIN_FILENO) == 0)
        return follow(session, std::cin, "<stdin>");
    converse(session);
    return ExitCode::held;
}

static void debug_options(Options& options, DebugArguments& a)
{
    options.value("RUN", a.files, "RUN",
                  "Run to debug: a scenario, a run folder or a quoted `odradek run` command.");
    options.value("--seed", a.seed, "N", "Use this seed instead of the run's own.");
    options.variant(a);
    options.set(a);
    options.value("--until", a.until, "TIME", "Start at this virtual time, such as 9.5s.");
    options.value("--event", a.event, "N", "Start after event N.");
    options.json_value("--then", a.then, "CHANGE",
                       "Change the run there, as for `replay`. May be repeated.");
    options.value("--script", a.script, "FILE",
                  "Read commands from this file, one per line, instead of stdin.");
    options.value("--break-at-event", a.break_at, "N",
                  "Break into an attached debugger, such as gdb, just before event N.");
    options.flag("--json-lines", a.json_lines,
                 "Serve the Python package's `Simulation` on stdin and stdout. The protocol is "
                 "internal.");
    options.flag("-v,--verbose", a.verbose, "Also stop at routine events.");
    options.quiet(a, "warnings or hints");
}

Subcommand debug_verb()
{
    return {debug_options, debug,
            "Examples:\n"
            "  odradek debug x.json --seed 7\n"
            "  printf 'run 20s\\nstep\\nwhy\\nshow orders-0\\n' | odradek debug x.json\n"
            "\n"
            "Type `help` at the prompt to list commands. Arrow keys recall earlier ones.\n"};
}

}  // namespace odradek::cli
