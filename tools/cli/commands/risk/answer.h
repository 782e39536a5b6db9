// The result of `odradek risk` and its output formats: how often each configuration loses records,
// duplicates them or has a long write outage.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/delays/delay_account.h"
#include "sim/time.h"
#include "tools/cli/commands/risk/fault_summary.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/trials/comparison.h"

namespace odradek::cli {

// The number of runs with some outcome, and the seed of the first.
struct Hits {
    std::uint64_t runs{0};
    std::optional<std::uint64_t> seed;
    bool in_latest_run{false};
    std::uint64_t differing{0};  // Seeds whose result is not that of the first configuration.

    void add(bool occurred, std::uint64_t run_seed)
    {
        in_latest_run = occurred;
        runs += occurred ? 1 : 0;
        if (occurred && !seed)
            seed = run_seed;
    }
};

// The columns of the result. answer.cpp has the findings that each one counts.
enum class RiskColumn : std::uint8_t {
    loss,
    duplicates,
    outage,
    skipped,
    failed_sends,
    unprocessed
};
inline constexpr std::size_t risk_columns = 6;

// The runs of one configuration.
struct RiskCounts {
    std::size_t index{0};
    std::uint64_t runs{0};
    std::array<Hits, risk_columns> hits{};
    std::uint64_t unfinished{0};  // Runs that ended without record counts; excluded from `runs`.
    std::uint64_t broken{0};      // Runs ended by an internal error; excluded from `runs`.

    std::optional<std::uint64_t> latest_seed;  // The seed of the last counted run.
    std::uint64_t compared{0};  // Seeds counted both here and in the first configuration.

    struct LongestDelay {
        std::uint64_t seed{0};
        std::string workload;
        std::string sentence;
        kafka::RecordDelay delay;
    };
    std::optional<LongestDelay> longest_delay;  // Among the notable ones.

    Hits const& of(RiskColumn column) const { return hits.at(static_cast<std::size_t>(column)); }
    // The first configuration must get each seed before the others do.
    void add(RunRecord const& run, sim::Duration bound, RiskCounts const& first);
};

struct Risks : Comparison {
    Risks(Comparison comparison, sim::Duration outage_bound);

    FaultSummary faults;
    sim::Duration bound;  // Only a longer write outage counts.
    std::vector<RiskCounts> rows;

    std::string explore_command(std::size_t row) const;  // It has no default chaos.
};

// Parts of risks_text() that also go to stderr.
std::string risk_faults_text(Risks const& risks);
std::string risk_ties_text(Risks const& risks);  // Empty if there is no tie (ties.h).

std::string risks_text(Risks const& risks, bool verbose, Paint const& paint);
std::string risks_markdown(Risks const& risks);
std::string risks_json(Risks const& risks);  // Schema "odradek/risk/1".
std::string risks_csv(Risks const& risks);

}  // namespace odradek::cli
