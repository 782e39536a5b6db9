// Groups the replicas of a run by disk, and projects the growth of each disk's logs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/assess/headroom/demand.h"

namespace odradek::cli::assess {

struct DiskUsage {
    // The logs grow at their rates until they have their final sizes.
    struct Log {
        std::string topic;
        std::int64_t bytes{0};  // Its stored data.
        std::int64_t rate{0};
        std::optional<std::int64_t> final_bytes{};  // Nothing: no retention limits it.
        // During this period, retention deletes the stored data, which slows the growth.
        std::int64_t expiry_start_seconds{0};
        std::int64_t expiry_seconds{0};
        std::int64_t expiry_rate{0};    // At most `rate`.
        std::int64_t segment_bytes{0};  // The size at which it rolls; 0 if it does not grow.
    };

    std::int32_t broker{0};
    std::optional<std::int64_t> capacity{};
    std::optional<std::int64_t> bandwidth{};  // In bytes per second; nothing for the default.
    std::vector<Log> logs{};
    // The sum of the sizes at which the logs roll. Half of it is the mean of their active segments.
    std::int64_t active_segment_bytes{0};
    bool has_tiered_log{false};     // Its growth depends on the uploads, and is left out.
    bool has_compacted_log{false};  // Its keys decide its size; only one segment is counted.

    std::int64_t write_rate() const;
    std::int64_t bytes_after(std::int64_t seconds) const;
    std::int64_t segments_after(std::int64_t seconds) const;
    std::int64_t final_bytes() const { return bytes_after(horizon_seconds); }
    // Nothing if the disk has that much room for ten years, or has no capacity.
    std::optional<std::int64_t> seconds_until_full() const;
    std::string largest_topic() const;  // When the disk is full.

    // Our choice: longer than the life of a disk, so only growth that never matters passes.
    static constexpr std::int64_t horizon_seconds = 10 * year_seconds;
};

std::vector<DiskUsage> disks_of(Demand& demand);

}  // namespace odradek::cli::assess
