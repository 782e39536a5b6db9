#include "tools/cli/runner/options/program_options.h"

#include "model/scenario/input/passwords.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

void add_program_options(Options& options, ProgramArguments& programs, ScenarioArguments& scenario)
{
    options.program_command(programs.command);
    options.value("--instances", scenario.instances, "N", "Start N instances of each program.");
    options.json_value("--env", programs.environment, "NAME[=VALUE]",
                       "Set an environment variable for the programs. Without a value, pass on the "
                       "current one and do not save it. In virtual time, programs inherit only "
                       "PATH, HOME and a few others. May be repeated.");
    options.value("--setup", programs.setup, "SCRIPT",
                  "Run this shell command before every run and rerun, for example to reset a "
                  "database that is not one of the scenario's services.");
    options.value("--check", programs.check, "SCRIPT",
                  "Run this shell command after the programs have stopped, while the services are "
                  "up. The run fails unless it exits with 0.");
    options.flag("--real-time", programs.real_time,
                 "Run the programs in real time, so that they can reach servers outside the "
                 "run. Runs then do not repeat exactly.");
    options.value("--spin-limit", programs.spin_limit, "TIME",
                  "In virtual time, give up on a thread that uses this much CPU time without a "
                  "system call (default: 10s).");
    options.flag("--allow-programs", programs.allow_programs,
                 "Use the commands, variables, schemas and queries in a scenario or run folder. "
                 "They can run any code with your permissions.");
}

std::string shell_arguments(std::vector<std::string> const& words)
{
    std::string text;
    for (std::string const& word : words)
        text += " " + shell_word(word);
    return text;
}

ProgramArguments without_passwords(ProgramArguments programs)
{
    auto const hide = kafka::password_hooks().hide;
    for (std::string& variable : programs.environment)
        if (std::size_t const equals = variable.find('=');
            equals != std::string::npos &&
            hide(variable.substr(equals + 1)) != variable.substr(equals + 1))
            variable.resize(equals);
    for (std::string& word : programs.command)
        word = hide(word);
    programs.setup = hide(programs.setup);
    programs.check = hide(programs.check);
    return programs;
}

std::string program_options_text(ProgramArguments const& unfiltered)
{
    ProgramArguments const programs = without_passwords(unfiltered);
    std::string text = programs.real_time ? " --real-time" : "";
    for (std::string const& variable : programs.environment)
        text += " --env " + shell_word(variable);
    if (!programs.setup.empty())
        text += " --setup " + shell_word(programs.setup);
    if (!programs.check.empty())
        text += " --check " + shell_word(programs.check);
    if (!programs.spin_limit.empty())
        text += " --spin-limit " + shell_word(programs.spin_limit);
    if (programs.allow_programs)
        text += " --allow-programs";
    return programs.command.empty() ? text : text + " --" + shell_arguments(programs.command);
}

}  // namespace odradek::cli
