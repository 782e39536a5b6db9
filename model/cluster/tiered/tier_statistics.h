// The traffic, upload backlogs and replica rebuilds of one partition.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/base/observations/controller.h"
#include "model/base/observations/tiered.h"
#include "model/check/tiered/replica_view.h"

namespace odradek::kafka::tiered {

// The progress of a follower that is catching up to join the ISR.
struct ReplicaCatchUp {
    BrokerId broker;
    sim::Instant began;
    std::optional<sim::Instant> joined{};
    bool rebuilds{false};
    std::int64_t failures{0};
    std::int64_t skipped{0};  // Offsets that it left in the remote store.
    std::int64_t records{0};  // Fetched from the leader.
    std::int64_t bytes{0};
};

struct RemoteTraffic {
    std::int64_t uploads{0};
    std::int64_t failed_uploads{0};
    std::int64_t reads{0};
    std::int64_t read_bytes{0};
    std::int64_t timed_out{0};
    std::int64_t throttled{0};
    std::int64_t read_errors{0};
    sim::Duration slowest_read;
};

class TierStatistics {
public:
    void observe(RecordsAppended const& append, sim::Instant now);
    void observe(BecameFollower const& follower, sim::Instant now);
    void observe(PartitionChanged const& change, sim::Instant now);
    void observe(TieredLogChanged const& change, sim::Instant now);
    void observe(RemoteSegmentChanged const& change, sim::Instant now);
    void observe(RemoteRead const& read, sim::Instant now);
    void sample_backlog(ReplicaView const& leader, sim::Instant now);

    // The mean between the first and the last append.
    std::int64_t bytes_per_second() const;
    std::vector<ReplicaCatchUp> rebuilds() const;  // Including unfinished ones.

    std::map<BrokerId, RemoteTraffic> traffic;
    std::int64_t peak_copy_lag{0};
    // The longest time from the first upload after a failure until no segment was waiting.
    std::optional<sim::Duration> catch_up;

private:
    std::int64_t written_{0};
    sim::Instant first_append_;
    sim::Instant last_append_;
    std::map<RemoteSegmentId, BrokerId> unfinished_;  // A failed upload can leave objects too.
    bool upload_failed_{false};
    sim::Instant upload_began_;
    std::optional<sim::Instant> resumed_;
    std::vector<BrokerId> isr_;
    std::map<BrokerId, ReplicaCatchUp> joining_;
    std::vector<ReplicaCatchUp> rebuilt_;
};

}  // namespace odradek::kafka::tiered
