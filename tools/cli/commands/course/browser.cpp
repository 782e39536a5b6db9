#include "tools/cli/commands/course/browser.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string_view>

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

// POSIX does not require any header to declare this variable.
extern char** environ;  // NOLINT(readability-redundant-declaration): not every system lacks one.

namespace odradek::lessons {

namespace {

#ifdef __APPLE__
constexpr char const* opener = "open";
constexpr bool needs_display = false;
#else
constexpr char const* opener = "xdg-open";
constexpr bool needs_display = true;
#endif

bool is_set(char const* name)
{
    char const* const value = std::getenv(name);
    return value != nullptr && *value != '\0';
}

bool is_on_path(std::string_view program)
{
    char const* const path = std::getenv("PATH");
    std::string_view folders = path == nullptr ? "" : path;
    while (!folders.empty()) {
        std::string_view const folder = folders.substr(0, folders.find(':'));
        folders.remove_prefix(std::min(folder.size() + 1, folders.size()));
        std::string const file = std::string(folder) + "/" + std::string(program);
        if (!folder.empty() && access(file.c_str(), X_OK) == 0)
            return true;
    }
    return false;
}

}  // namespace

bool has_browser()
{
    return (!needs_display || is_set("DISPLAY") || is_set("WAYLAND_DISPLAY")) && is_on_path(opener);
}

bool open_in_browser(std::string const& address)
{
    posix_spawn_file_actions_t redirections{};
    posix_spawn_file_actions_init(&redirections);
    for (int const stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        posix_spawn_file_actions_addopen(&redirections, stream, "/dev/null", O_RDWR, 0);
    std::string program = opener;
    std::string url = address;
    std::array<char*, 3> arguments{program.data(), url.data(), nullptr};
    pid_t child = 0;
    int const failed =
        posix_spawnp(&child, opener, &redirections, nullptr, arguments.data(), environ);
    posix_spawn_file_actions_destroy(&redirections);
    return failed == 0;
}

}  // namespace odradek::lessons
