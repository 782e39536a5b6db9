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

    // Behind each event: closes the steps that are over before the next one.
    void see(kafka::Cluster& cluster);
    void see(kafka::Observation const& fact);  // External clients keep no statistics.
    void finish(kafka::RunResult const& result, RecordedRun& run) &&;

private:
    // Counted from the beginning of a run, as clients and disks do it.
    struct Totals {
        std::map<std::string, std::int64_t> written;  // By workload.
        std::map<std::string, std::int64_t> read;
        std::map<std::string, kafka::LatencyHistogram> latency;
        std::map<std::string, std::int64_t> busy_ns;  // By broker: its disk.
        std::int64_t bytes{0};                        // On the network.
        // Of servers with a machine: of each kind of thread, for one of them; and what they sent.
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

// Of which length steps are so that a run has some hundreds of them: 1, 2 or 5 of a unit.
sim::Duration chart_step(sim::Duration run);

}  // namespace odradek::report
