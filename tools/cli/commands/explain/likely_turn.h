// What it took that something went wrong, and when it was settled: by runs in which less was done.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/analysis/explain/explanation.h"
#include "model/analysis/explain/likelihood.h"
#include "tools/cli/report/explanation/report.h"

namespace odradek::cli {

// Bounds the reruns of one explanation, and records which parts of it were left out.
struct RerunBudget {
    std::optional<std::int64_t> most_ms;  // --budget. It replaces the default bound on reruns.
    std::size_t runs{0};                  // Spent in the search for the needed steps.
    std::uint64_t events{0};
    Stopwatch watch;
    std::vector<std::string> omissions;

    bool timed_out() const { return most_ms && watch.milliseconds() >= *most_ms; }
    bool is_spent() const;
};

// Of all that was done to the cluster until it came to it, a few steps that do it alone, and cannot
// do it without any one of them; `likely` are tried first. Does not depend on `jobs`; nor do the
// others.
struct Needed {
    kafka::explain::Tried tried;
    bool decided{true};  // Else it took too many runs: some are known to be needless, none needed.
};
Needed find_needed(kafka::explain::Prospect const& prospect, std::set<std::uint32_t> const& likely,
                   unsigned jobs, ProgressLine& progress, RerunBudget& budget);

// Fills `turn` of the report, whose steps know what it took: the first of those that weigh
// something, all of that being done, behind which it was too late to leave the cluster alone.
void find_turn(kafka::explain::Prospect const& prospect, ExplainReport& report,
               RerunBudget& budget);

// The same over so many futures, by chance: fills `moments`, and `turn` with the step that made it
// most probable.
void find_odds(kafka::explain::Prospect const& prospect, std::uint32_t moments, unsigned jobs,
               ExplainReport& report, RerunBudget& budget);

}  // namespace odradek::cli
