// A producer's statistics in the exact layout of kafka-producer-perf-test.
// Source: org.apache.kafka.tools.ProducerPerformance, Stats.printWindow and printTotal.
#pragma once

#include <string>
#include <vector>

#include "model/base/versions/version.h"
#include "model/client/producer/producer_statistics.h"

namespace odradek::kafka {

// A line for every window, then the total with percentiles: as the version's own tool prints them.
std::vector<std::string> perf_lines(KafkaVersion version, ProducerStatistics const& statistics);

std::string perf_window(PerfWindow const& window);

// What the last line is about.
struct PerfTotal {
    std::uint64_t bytes{0};  // Of values.
    sim::Duration elapsed;
    LatencyHistogram latency;
    bool steady_state{false};  // Without the records of the warm-up.
};
PerfTotal total_of(ProducerStatistics const& statistics);
std::string perf_total(KafkaVersion version, PerfTotal const& total);

}  // namespace odradek::kafka
