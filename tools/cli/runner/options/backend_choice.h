// Chooses the storage backend for the commands and the library.
#pragma once

#include <string>

#include <fmt/format.h>

#include "model/scenario/scenario.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

// The backend that the caller has asked for, or else the scenario's. A scenario is untrusted data,
// so its plugin is never chosen: a UserError (64) tells the caller to name it in `option`.
inline std::string choose_backend(std::string const& requested, kafka::Scenario const& scenario,
                                  std::string const& option)
{
    std::string const& own = scenario.storage.backend;
    if (requested.empty() && own.starts_with("plugin:"))
        throw usage_error(
            fmt::format("/storage/backend of {} names a library, whose code would run",
                        scenario.name),
            fmt::format("if you trust it, set {} to {}; otherwise set it to memory", option,
                        shell_word(own)));
    return requested.empty() ? own : requested;
}

}  // namespace odradek::cli
