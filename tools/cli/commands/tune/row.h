// What one trial came to: how fast, how long people wait, and what held it back.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/runner/runs/one_run.h"
#include "tools/cli/runner/trials/grid.h"

namespace odradek::cli {

// Shares of the time in thousandths.
struct HostUse {
    std::string name;
    std::int64_t cpu{0};
    std::int64_t network{0};  // Of the direction that is busier.
    std::int64_t disk{0};
    std::int64_t collections{0};  // Of garbage, with a pause each.
    sim::Duration paused{};
};

struct TunedRow {
    Trial trial;
    std::string error;   // Why there is no row; empty: there is.
    std::string broken;  // "lost-write, duplicate": what Kafka does not promise with it.
    double records_per_second{0};
    double bytes_per_second{0};
    std::int64_t p50_us{0};  // From send() to the acknowledgement, of the slowest producer.
    std::int64_t p99_us{0};
    std::int64_t p999_us{0};
    std::int64_t max_us{0};
    std::optional<std::int64_t> read_p50_us;  // From send() to the consumer, of the slowest.
    std::optional<std::int64_t> read_p99_us;
    std::optional<kafka::CrossRackTraffic> cross_rack;
    std::vector<HostUse> hosts;
    std::string bottleneck;  // In words.

    HostUse busiest() const;  // Of each kind the highest of a broker.
};

TunedRow row_of(Trial const& trial, kafka::Scenario const& scenario, RunRecord const& run);

}  // namespace odradek::cli
