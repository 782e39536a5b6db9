#include "tools/cli/programs/run/launch_builder.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <sstream>
#include <string_view>
#include <utility>

#include <unistd.h>

#include "tools/cli/host/scratch_directory.h"
#include "tools/cli/host/user_error.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): only glibc declares it.

namespace odradek::cli {

namespace {

using LaunchVariables = std::map<std::string, std::string>;

// These locate a runtime and its libraries. Other variables may differ between two shells, and even
// an unused one moves the program's memory and so changes the run.
bool is_inherited_in_virtual_time(std::string_view name)
{
    static constexpr std::array names{
        "ASDF_DATA_DIR",  "ASDF_DIR",        "BUNDLE_GEMFILE",    "CLASSPATH",
        "CONDA_PREFIX",   "DOTNET_ROOT",     "GEM_HOME",          "GEM_PATH",
        "HOME",           "JAVA_HOME",       "JAVA_TOOL_OPTIONS", "LANG",
        "LC_ALL",         "LD_LIBRARY_PATH", "NODE_PATH",         "PATH",
        "PYENV_ROOT",     "PYENV_VERSION",   "PYTHONHOME",        "PYTHONPATH",
        "PYTHONUSERBASE", "RBENV_ROOT",      "RBENV_VERSION",     "TZ",
        "USER",           "VIRTUAL_ENV"};
    return std::find(names.begin(), names.end(), name) != names.end();
}

LaunchVariables inherited_variables()
{
    LaunchVariables variables;
    for (char** entry = environ; *entry != nullptr; ++entry) {
        std::string_view const text = *entry;
        if (std::size_t const equals = text.find('='); equals != std::string_view::npos)
            variables.emplace(text.substr(0, equals), text.substr(equals + 1));
    }
    return variables;
}

std::string fill_launch_placeholders(std::string_view text, LaunchVariables const& placeholders)
{
    std::string filled;
    while (!text.empty()) {
        auto const found =
            std::find_if(placeholders.begin(), placeholders.end(),
                         [&](auto const& entry) { return text.starts_with(entry.first); });
        // "${data}" is a shell variable.
        bool const matches = found != placeholders.end() && !filled.ends_with('$');
        filled += matches ? std::string_view{found->second} : text.substr(0, 1);
        text.remove_prefix(matches ? found->first.size() : 1);
    }
    return filled;
}

// Links are not resolved: Python finds its virtual environment through them.
std::string find_launch_executable(std::string const& name, LaunchVariables const& variables,
                                   std::filesystem::path const& directory)
{
    std::error_code ignored;
    if (!std::filesystem::is_directory(directory, ignored))
        throw io_error(directory.string(), "the programs' working directory does not exist");
    bool const is_path = name.find('/') != std::string::npos;
    std::string const search = variables.contains("PATH") ? variables.at("PATH") : "/usr/bin:/bin";
    std::istringstream entries((is_path ? "" : search) + ":");
    for (std::string entry; std::getline(entries, entry, ':');) {
        auto const file = directory / entry / name;
        if (std::filesystem::is_regular_file(file, ignored) && ::access(file.c_str(), X_OK) == 0)
            return file.string();
    }
    std::string remedy =
        is_path ? "check its path and permissions" : "install it, or give its path";
    if (!std::filesystem::exists(directory / name, ignored) &&
        name.find_first_of(" =") != std::string::npos)
        remedy += "; no shell reads the command, so pass its words separately and set variables "
                  "with --env";
    throw UserError{ExitCode::io, name,
                    is_path ? "cannot be started: it is not an executable file"
                            : "cannot be started: it was not found in PATH",
                    remedy};
}

supervisor::Launch assemble_launch(ProgramSettings::Command const& command,
                                   LaunchVariables variables, LaunchVariables const& placeholders,
                                   std::string const& directory)
{
    supervisor::Launch launch;
    launch.directory = variables["PWD"] = directory;
    for (auto const& [name, value] : command.environment)
        variables[name] = fill_launch_placeholders(value, placeholders);
    for (auto const& [name, value] : variables)
        launch.environment.emplace_back(name).append("=").append(value);
    for (std::string const& argument : command.arguments)
        launch.arguments.push_back(fill_launch_placeholders(argument, placeholders));
    launch.executable = find_launch_executable(launch.arguments.at(0), variables, directory);
    return launch;
}

// The user's options come last, so they take precedence.
void add_default_java_options(LaunchVariables& chosen, LaunchVariables defaults,
                              ProgramSettings const& settings)
{
    auto const value = [&](char const* name) {
        return chosen.contains(name) ? chosen[name] : defaults[name];
    };
    std::string const temporary = value("TMPDIR");
    std::string options =
        "-Djava.io.tmpdir=" +
        (temporary.find_first_of(" '") == std::string::npos ? temporary : '"' + temporary + '"');
    // The first two would make a run depend on /tmp and on free memory. The optimizing compiler
    // costs more than it gains in a short run.
    if (!settings.real_time)
        options += " -XX:-UsePerfData -XX:-UseDynamicNumberOfCompilerThreads"
                   " -XX:TieredStopAtLevel=1";
    if (std::string const own = value("JAVA_TOOL_OPTIONS"); !own.empty())
        options += " " + own;
    chosen["JAVA_TOOL_OPTIONS"] = options;
}

}  // namespace

LaunchBuilder::LaunchBuilder(ProgramSettings const& settings, std::uint64_t seed,
                             std::string const& private_directory)
    : settings_(settings),
      seed_(seed),
      private_directory_(create_empty_directory(private_directory))
{
    create_empty_directory(data_directory());
}

supervisor::Launch LaunchBuilder::next_incarnation(ProgramInstance const& instance)
{
    int const incarnation = starts_[instance.name()]++;
    std::string const temporary = "/tmp/" + instance.file_name();
    if (incarnation == 0)
        create_empty_directory(private_directory_ + temporary);
    std::string const root =
        settings_.real_time ? private_directory_ : std::string{supervisor::private_mount};
    LaunchVariables variables{{"KAFKA_BOOTSTRAP_SERVERS", instance.bootstrap_servers},
                              {"ODRADEK_DATA", root + "/data"},
                              {"ODRADEK_INCARNATION", std::to_string(incarnation)},
                              {"ODRADEK_INSTANCE", std::to_string(instance.number)},
                              {"ODRADEK_SEED", std::to_string(seed_)},
                              {"PYTHONDONTWRITEBYTECODE", "1"},
                              {"PYTHONUNBUFFERED", "1"},
                              {"TMPDIR", root + temporary}};
    for (auto const& variable : inherited_variables())
        if (settings_.real_time || is_inherited_in_virtual_time(variable.first))
            variables.insert(variable);
    ProgramSettings::Command command = settings_.commands.at(instance.workload);
    add_default_java_options(command.environment, variables, settings_);
    return assemble_launch(command, variables,
                           {{"{bootstrap}", instance.bootstrap_servers},
                            {"{data}", variables.at("ODRADEK_DATA")},
                            {"{instance}", variables.at("ODRADEK_INSTANCE")}},
                           settings_.directory);
}

supervisor::Launch LaunchBuilder::check(ProgramSettings::Command const& command,
                                        std::string const& log_directory) const
{
    LaunchVariables variables{{"ODRADEK_DATA", data_directory()},
                              {"ODRADEK_LOGS", log_directory},
                              {"ODRADEK_SEED", std::to_string(seed_)}};
    variables.merge(inherited_variables());
    return assemble_launch(command, std::move(variables), {{"{data}", data_directory()}},
                           settings_.directory);
}

}  // namespace odradek::cli
