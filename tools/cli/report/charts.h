// Throughput, latency and load over time, in steps of equal length.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/client/latency_histogram.h"
#include "model/cluster/cluster.h"
#include "model/cluster/result.h"
#include "sim/time.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

class Charts {
public:
    explicit Charts(kafka::Cluster& cluster);

    // Call after each event. Closes the steps that end before the next event.
    void observe(kafka::Cluster& cluster);
    void observe(kafka::Observation const& observation);  // External clients keep no statistics.
    void finish(kafka::RunResult const& result, RecordedRun& run) &&;

private:
    // Cumulative since the start of the run, like the counters of clients and disks.
    struct Totals {
        std::map<std::string, std::int64_t> written;  // By workload.
        std::map<std::string, std::int64_t> read;
        std::map<std::string, kafka::LatencyHistogram> latency;
        std::map<std::string, std::int64_t> busy_ns;  // Disk time, by broker.
        std::int64_t bytes{0};                        // On the network.
        // For servers with a machine: the mean busy time per thread of each kind, and bytes sent.
        std::map<std::string, std::int64_t> threads_ns;
        std::map<std::string, std::int64_t> sent;
    };

    Totals totals_of(kafka::Cluster& cluster) const;
    void close_step(kafka::Cluster& cluster);
    void add_feature_samples(kafka::Cluster const& cluster);
    void add(std::string const& chart, std::string const& unit, std::string const& series,
             std::optional<std::int64_t> value);
    std::int64_t per_second(std::int64_t count) const;
    std::int64_t percent(std::int64_t busy_ns) const;

    sim::Duration step_;
    std::size_t closed_{0};
    std::int64_t external_written_{0};
    Totals before_;
    std::vector<Chart> charts_;
};

// A step length that gives a few hundred steps per run: 1, 2 or 5 times a power of ten.
sim::Duration chart_step(sim::Duration run);

}  // namespace odradek::report
