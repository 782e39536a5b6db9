// Formats the notices that precede a result, such as planned steps that never happened and records
// that a consumer never received.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// The occurrences of one notice across runs.
struct NoticeKind {
    kafka::Notice first;
    std::uint64_t seed{0};  // The seed of the first run with this notice.
    std::uint64_t runs{0};

    // Whether the notice makes the run inconclusive.
    bool decides() const { return first.untried && !first.expected; }
};

// Groups notices by name and subject. Those that make a run inconclusive come first.
std::vector<NoticeKind> notice_kinds(std::vector<RunRecord const*> const& runs);

// One line per notice and a final blank line, or an empty string without notices. `deciding`
// selects only the notices that made a run inconclusive.
std::string notices_text(std::vector<RunRecord const*> const& runs, std::string const& prefix,
                         Paint const& paint, bool deciding = false);

// The notices that made the run inconclusive, such as "topic-not-created, step-refused".
std::string deciding_notices(kafka::RunResult const& result);

}  // namespace odradek::cli
