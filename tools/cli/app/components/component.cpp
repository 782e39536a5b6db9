#include "tools/cli/app/components/component.h"

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <string>
#include <vector>

#include <unistd.h>

#include "tools/cli/app/components/entry_points.h"
#include "tools/cli/app/components/linked.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

constexpr std::array component_names{"base", "extensions", "analysis", "kafka",    "course",
                                     "real", "serve",      "test",     "importer", "all"};
char** original_arguments = nullptr;

}  // namespace

constexpr EntryPoints entry_points{
    .run_reports = is_linked(Component::analysis) ? write_run_reports : nullptr,
    .real_run = is_linked(Component::real) ? run_beside_real : nullptr,
    .real_exhibits = is_linked(Component::real) ? run_real_exhibits : nullptr,
    .recording = is_linked(Component::serve) ? with_recording : nullptr,
    .choose_programs = is_linked(Component::test) ? choose_programs : nullptr,
    .run_programs = is_linked(Component::test) ? run_programs : nullptr,
    .save_programs = is_linked(Component::test) ? save_programs : nullptr,
    .test_command = is_linked(Component::test) ? test_command : nullptr,
};

void remember_command_line(char** argv) { original_arguments = argv; }

void require_component(Component component)
{
    if (is_linked(component))
        return;
    if (component == Component::real && !ODRADEK_REAL)
        throw usage_error("this build does not support --real",
                          "build on Linux with -Dreal=enabled");
    std::string name = component_names.at(static_cast<std::size_t>(component));
    char* const launcher = std::getenv("ODRADEK_LAUNCHER");
    if (launcher == nullptr)
        throw usage_error("this partial build lacks the component \"" + name + "\"",
                          "run the command with tools/odradek, which builds it");
    std::string option = "--component";
    std::vector<char*> arguments{launcher, option.data(), name.data()};
    for (char** argument = original_arguments + 1; *argument != nullptr; ++argument)
        arguments.push_back(*argument);
    arguments.push_back(nullptr);
    execv(launcher, arguments.data());
    throw io_error(launcher, std::strerror(errno));
}

}  // namespace odradek::cli
