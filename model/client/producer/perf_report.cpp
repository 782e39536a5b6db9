#include "model/client/producer/perf_report.h"

#include <fmt/format.h>

namespace odradek::kafka {

namespace {

double seconds(sim::Duration elapsed) { return static_cast<double>(elapsed.ns) / 1e9; }

double per_second(double amount, double seconds) { return seconds > 0 ? amount / seconds : 0; }

double megabytes(std::uint64_t bytes) { return static_cast<double>(bytes) / (1024.0 * 1024.0); }

double average_ms(std::uint64_t sum_us, std::uint64_t count)
{
    return count == 0 ? 0 : static_cast<double>(sum_us) / 1000.0 / static_cast<double>(count);
}

}  // namespace

std::string perf_window(PerfWindow const& window)
{
    double const elapsed = seconds(window.end - window.start);
    return fmt::format(
        "{} records sent, {:.1f} records/sec ({:.2f} MB/sec), {:.1f} ms avg latency, "
        "{:.1f} ms max latency.",
        window.records, per_second(static_cast<double>(window.records), elapsed),
        per_second(megabytes(window.bytes), elapsed),
        average_ms(window.latency_sum_us, window.records),
        static_cast<double>(window.latency_max_us) / 1000.0);
}

PerfTotal total_of(ProducerStatistics const& statistics)
{
    return {statistics.bytes_acknowledged, statistics.last_acknowledged - statistics.started,
            statistics.latency, false};
}

std::string perf_total(KafkaVersion version, PerfTotal const& total)
{
    LatencyHistogram const& latency = total.latency;
    double const elapsed = seconds(total.elapsed);
    double const rate = per_second(static_cast<double>(latency.count()), elapsed);
    // Only 4.0 and 4.1 round the total's rate.
    bool const rounded = version >= KafkaVersion{4, 0} && version <= KafkaVersion{4, 1};
    auto const percentile_ms = [&](std::uint64_t numerator, std::uint64_t denominator) {
        return latency.percentile_us({numerator, denominator}) / 1000;
    };
    return fmt::format("{}{} records sent, {} records/sec ({:.2f} MB/sec), {:.2f} ms avg latency, "
                       "{:.2f} ms max latency, {} ms 50th, {} ms 95th, {} ms 99th, {} ms 99.9th.",
                       latency.count(), total.steady_state ? " steady state" : "",
                       rounded ? fmt::format("{:.1f}", rate) : fmt::format("{:.6f}", rate),
                       per_second(megabytes(total.bytes), elapsed),
                       average_ms(latency.sum_us(), latency.count()),
                       static_cast<double>(latency.max_us()) / 1000.0, percentile_ms(1, 2),
                       percentile_ms(95, 100), percentile_ms(99, 100), percentile_ms(999, 1000));
}

std::vector<std::string> perf_lines(KafkaVersion version, ProducerStatistics const& statistics)
{
    std::vector<std::string> lines;
    for (PerfWindow const& window : statistics.windows)
        lines.push_back(perf_window(window));
    lines.push_back(perf_total(version, total_of(statistics)));
    return lines;
}

}  // namespace odradek::kafka
