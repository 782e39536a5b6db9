// Ends the work of `assess` and `explore` after Ctrl-C, or at the end of the time budget.
#pragma once

#include <functional>

#include "tools/cli/runner/runs/campaign_runner.h"

namespace odradek::cli {

struct Stopped {};  // An exception.

inline void throw_if_stopped(CampaignRunner const& runner)
{
    if (runner.must_stop())
        throw Stopped{};
}

// False if Stopped has ended the work.
inline bool within_budget(std::function<void()> const& work)
try {
    work();
    return true;
} catch (Stopped const&) {
    return false;
}

}  // namespace odradek::cli
