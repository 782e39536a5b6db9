// Read-only access to a replica, for the checkers and results of tiered storage.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

#include "model/kafka/broker/tiered/remote_log_manager.h"

namespace odradek::kafka::tiered {

struct SegmentTotals {
    std::int64_t segments{0};
    std::int64_t bytes{0};

    void add(std::uint64_t size)
    {
        ++segments;
        bytes += static_cast<std::int64_t>(size);
    }
};

struct ReplicaView {
    BrokerId broker;
    Partition const& partition;
    Log const& log;
    TopicConfig const& topic;
    BrokerConfig const& config;
    RemoteLogManager const* manager;  // Null if this broker has no tiered storage.
    sim::Instant wall;                // The broker's wall-clock time.

    bool uploads() const;   // The partition is tiered, and remote.log.copy.disable is off.
    bool is_ready() const;  // The broker has loaded the partition's remote log metadata.
    CopyStatus copy_status() const;
    // The closed segments that the replica does not count as uploaded.
    SegmentTotals copy_lag() const;
    // Whether a fetch would find a remote segment for the offset.
    bool finds_remote(Offset offset) const;
};

// Returns nothing unless the broker is running and has the replica.
using ReplicaLookup = std::function<std::optional<ReplicaView>(BrokerId, TopicPartition)>;

// The reason that a leader has not uploaded its next segment.
std::string_view upload_obstacle(CopyStatus status);

}  // namespace odradek::kafka::tiered
