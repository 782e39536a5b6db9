// The activity of the share consumers. It distinguishes a slow group from a stalled one, and checks
// that every acknowledgement gets an outcome.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/base/observations/share_consumer.h"
#include "model/check/share/range_map.h"
#include "model/check/share/reporter.h"

namespace odradek::kafka::share_check {

struct Member {
    std::string workload;
    std::string group;
    std::vector<std::string> topics;
    sim::Duration commit_timeout;

    bool running{false};
    std::string fatal_error{};
    sim::Instant started{sim::Instant::never()};
    sim::Instant active{};  // Its last delivery or acknowledgement.
    std::int64_t unacknowledged{0};
    std::set<TopicPartition> partitions{};                // Assigned at some time.
    std::map<TopicPartition, RangeMap<Stamp>> pending{};  // Acknowledgements without an outcome.

    // Returns the time that a completed acknowledgement took.
    sim::Duration observe(ShareConsumerEvent const& event, Stamp now);
    // Reports acknowledgements whose outcome is overdue. `healed`: when all faults ended.
    void check_outcomes(Reporter const& reporter, std::uint32_t client, sim::Instant healed) const;
};

}  // namespace odradek::kafka::share_check
