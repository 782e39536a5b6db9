#include "tools/cli/commands/course/browser.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string_view>

#include <unistd.h>

#include "tools/cli/host/child_process.h"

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
    constexpr int none = cli::ChildSetup::null_device;
    std::array<std::string, 2> command{opener, address};
    cli::ChildProcess::Started started = cli::ChildProcess::execute(
        {.outlives_parent = true, .input = none, .output = none, .errors = none},
        {opener, cli::exec_array(command).data()});
    if (started)
        started->release();
    return started.has_value();
}

}  // namespace odradek::lessons
