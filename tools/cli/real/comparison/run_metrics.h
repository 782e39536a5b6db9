// Extracts the metrics by which simulated and real runs are compared.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/time.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// What figures of broken laws are about.
inline constexpr char const* about_violations = "violated";
inline constexpr char const* about_errors = "client errors";

struct RunMetric {
    // What a value is, and with it how close two of them have to be. `times` are several together.
    // `final_state` is an offset or a number of records that timing affects only through the
    // number of records sent.
    enum class Is : std::uint8_t { count, records, time, times, final_state };

    std::string
        about;         // "cluster", "topic orders", "shop", "group billing"; or `about_violations`.
    std::string name;  // "elections", "latency p99", "lost-write"
    Is is{Is::count};
    std::int64_t value{0};  // Of a time in ns.
};

// In the order in which they are shown; by `about` and `name` each is there once.
std::vector<RunMetric> run_metrics(RunRecord const& run,
                                   std::map<std::string, sim::Duration> const& without_leader);

inline bool is_time(RunMetric::Is is)
{
    return is == RunMetric::Is::time || is == RunMetric::Is::times;
}

// "27.0 s", "4.2 ms", "650".
std::string value_text(RunMetric::Is is, std::int64_t value);
// "12.0 s": when something happened in a real run.
std::string moment_text(sim::Instant at);

}  // namespace odradek::cli
