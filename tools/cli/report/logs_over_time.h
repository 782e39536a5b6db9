// Samples the start offset, high watermark, end offset and durable offset of each replica whenever
// its broker emits an observation about it. A run has millions of samples and a screen shows about
// a thousand, so they are downsampled, except just before and after important steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/protocol/types.h"
#include "model/cluster/cluster.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

// A time whose samples should survive downsampling. More important milestones take precedence.
struct Milestone {
    sim::Instant at;
    std::uint8_t importance{1};  // 1 to 3.
};

class LogsOverTime {
public:
    // `min_interval` is the minimum interval between routine samples.
    explicit LogsOverTime(sim::Duration min_interval) : min_interval_(min_interval) {}

    // Call after each event, while its observations are available. Importance 0 means routine.
    void observe(kafka::Cluster& cluster, std::uint8_t importance);
    // Keeps at most `limit` samples in total, unless the most important milestones need more.
    std::map<kafka::TopicPartition, std::vector<RecordedLog>> finish(kafka::Cluster const& cluster,
                                                                     std::size_t limit) &&;

private:
    using Replica = std::pair<kafka::TopicPartition, kafka::BrokerId>;
    struct Curve {
        RecordedLog log;
        RecordedLog::Sample deferred{};  // The latest sample, if too close to its predecessor.
        bool has_deferred{false};
    };
    void flush_deferred(kafka::Cluster const& cluster, std::uint8_t importance);
    void sample_replica(kafka::Cluster const& cluster, Replica const& replica,
                        std::uint8_t importance);

    sim::Duration min_interval_;
    std::map<Replica, Curve> curves_;
    std::vector<std::pair<Replica, Curve*>> deferring_;
    std::vector<Replica> touched_;  // By the current event.
    std::vector<Milestone> milestones_;
};

// Downsamples to at most `limit` samples in total. Keeps the samples at and just before milestones
// while they fit, and always for importance 3.
void thin_out(std::vector<RecordedLog*> const& logs, std::vector<Milestone> const& milestones,
              std::size_t limit);

}  // namespace odradek::report
