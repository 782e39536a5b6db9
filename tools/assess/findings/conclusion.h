// The exit code of `assess` and `explore`.
#pragma once

#include "tools/cli/host/exit_code.h"

namespace odradek::cli {

struct Conclusion {
    bool is_interrupted{false};
    bool has_failure{false};
    bool has_internal_error{false};
    bool is_complete{false};  // No gap or doubt remains.

    // A failure counts even if the work is incomplete, but a pass needs all of it.
    constexpr ExitCode exit_code() const
    {
        if (is_interrupted)
            return ExitCode::interrupted;
        if (has_failure)
            return ExitCode::violated;
        if (has_internal_error)
            return ExitCode::internal;
        return is_complete ? ExitCode::held : ExitCode::inconclusive;
    }
};

}  // namespace odradek::cli
