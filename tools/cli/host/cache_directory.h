// Locates the cache, for files that Odradek can create again.
#pragma once

#include <cstdlib>
#include <string>
#include <utility>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

// A folder below $XDG_CACHE_HOME or ~/.cache, which may not exist yet. `contents` is for the error.
inline std::string cache_directory(std::string const& name, std::string const& contents)
{
    for (auto const& [variable, subfolder] : {std::pair{"XDG_CACHE_HOME", ""}, {"HOME", "/.cache"}})
        if (char const* const value = std::getenv(variable); value != nullptr && *value == '/')
            return std::string(value) + subfolder + "/odradek/" + name;
    throw UserError{ExitCode::io,
                    {},
                    "cannot determine the cache folder for " + contents,
                    "set HOME or XDG_CACHE_HOME"};
}

}  // namespace odradek::cli
