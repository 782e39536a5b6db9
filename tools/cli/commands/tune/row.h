// The result of one tuning trial: throughput, latency and bottleneck.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/runner/runs/one_run.h"
#include "tools/cli/runner/trials/grid.h"

namespace odradek::cli {

// Utilization in thousandths.
struct HostUse {
    std::string name;
    std::int64_t cpu{0};
    std::int64_t network{0};  // The busier direction.
    std::int64_t disk{0};
    std::int64_t collections{0};  // Garbage collections, each with a pause.
    sim::Duration paused{};
};

struct TunedRow {
    Trial trial;
    std::string error;     // Empty unless the trial has no result.
    std::string violated;  // The violated invariants, such as "lost-write, duplicate".
    double records_per_second{0};
    double bytes_per_second{0};
    std::int64_t p50_us{0};  // From send() to the acknowledgement, for the slowest producer.
    std::int64_t p99_us{0};
    std::int64_t p999_us{0};
    std::int64_t max_us{0};
    std::optional<std::int64_t> read_p50_us;  // End-to-end latency of the slowest consumer.
    std::optional<std::int64_t> read_p99_us;
    std::optional<kafka::CrossRackTraffic> cross_rack;
    std::vector<HostUse> hosts;
    std::string bottleneck;

    HostUse busiest() const;  // The maximum of each resource over all brokers.
};

TunedRow row_of(Trial const& trial, kafka::Scenario const& scenario, RunRecord const& run);

}  // namespace odradek::cli
