// What a reader of a result must not overlook, before everything else that is said: what was set up
// and has not happened, and records that somebody never got.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// The same thing, in one run or in many.
struct NoticeKind {
    kafka::Notice first;
    std::uint64_t seed{0};  // Of the run that has said it first.
    std::uint64_t runs{0};

    // It leaves the run inconclusive.
    bool decides() const { return first.untried && !first.expected; }
};

// By name and whom it is about; those that decide come first.
std::vector<NoticeKind> notice_kinds(std::vector<RunRecord const*> const& runs);

// A line each, and an empty one behind them; empty when there is nothing to say. `deciding`: only
// of what has left a run inconclusive.
std::string notices_text(std::vector<RunRecord const*> const& runs, std::string const& whose,
                         Paint const& paint, bool deciding = false);

// "topic-not-created, step-refused": those that have left the run inconclusive.
std::string deciding_notices(kafka::RunResult const& result);

}  // namespace odradek::cli
