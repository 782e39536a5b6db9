// The result of `odradek tune` and its output formats: the throughput, latency and bottleneck of
// each configuration.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/results/client_sum.h"
#include "tools/cli/runner/trials/comparison.h"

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
    TunedRow(Comparison const& comparison, RunRecord const& run);

    std::size_t index;
    std::string repeat;    // The command.
    std::string error;     // Empty unless the trial has no result.
    std::string violated;  // The violated invariants, such as "lost-write, duplicate".
    std::string bottleneck;
    double records_per_second{0};
    double bytes_per_second{0};
    ClientSum clients;
    bool has_consumer{false};
    std::optional<kafka::CrossRackTraffic> cross_rack;
    std::vector<HostUse> hosts;
    HostUse busiest;  // The maximum of each resource over all brokers.
};

using TunedRows = std::vector<TunedRow>;

std::string tuning_text(Comparison const& comparison, TunedRows const& rows, bool verbose,
                        Paint const& paint);
std::string tuning_json(Comparison const& comparison, TunedRows const& rows);  // "odradek/tune/1"
std::string tuning_csv(Comparison const& comparison, TunedRows const& rows);

}  // namespace odradek::cli
