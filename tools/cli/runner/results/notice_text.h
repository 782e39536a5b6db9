// Formats the notices that precede a result, such as planned steps that never happened and records
// that a consumer never received.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/findings/finding_list.h"
#include "tools/cli/output/screen.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// A notice or a measured finding, as a line of a result. An outage that ended has none.
struct Remark : kafka::Finding {
    std::optional<Relevance> relevance{};  // Set for a finding.
    bool is_in_headline{false};            // The longest outage of a run that passed.
};
std::vector<Remark> remarks_of(kafka::RunResult const& result);

// The occurrences of one remark across runs.
struct NoticeKind {
    Remark first;
    std::uint64_t seed{0};  // The seed of the first run with this notice.
    std::uint64_t runs{0};

    // Whether the notice makes the run inconclusive.
    bool decides() const { return kafka::is_inconclusive(first); }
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
