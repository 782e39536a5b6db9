// Runs the periodic tasks of a broker's tiered partitions in their thread pools. A task runs at
// once, and then one interval after each run has ended. Source:
// RemoteLogManager.onLeadershipChange.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/kafka/broker/tiered/copy_task.h"
#include "model/kafka/broker/tiered/expiration_task.h"

namespace odradek::kafka::tiered {

class TaskScheduler {
public:
    explicit TaskScheduler(BrokerConfig const& config);

    // Starts the tasks of the partition's role, and cancels the others.
    void update(TaskContext const& at, Partition const& partition);
    void remove(TaskContext const& at, TopicPartition partition);
    void poll(TaskContext const& at);

    CopyStatus copy_status(TopicPartition partition) const;

private:
    enum Kind : std::uint8_t { copy, expiration, follower, kinds };
    struct Tasks {
        CopyTask copy;
        ExpirationTask expiration;
        std::array<std::optional<Instant>, kinds> due;  // Set for the tasks that exist.
    };
    struct Pool {
        std::set<std::pair<Instant, TopicPartition>> waiting;
        std::vector<TopicPartition> running;
    };

    void set_active(TaskContext const& at, Kind kind, TopicPartition id, bool active);
    void schedule(TaskContext const& at, Kind kind, TopicPartition id, Duration delay);
    // Both return false when the run has ended.
    bool begin(TaskContext const& at, Kind kind, TopicPartition id);
    bool resume(TaskContext const& at, Kind kind, TopicPartition id);
    void poll_pool(TaskContext const& at, Kind kind, std::int32_t threads);

    std::map<TopicPartition, Tasks> tasks_;
    std::array<Pool, kinds> pools_;
    CopyResources copy_resources_;
    Instant last_poll_;
};

}  // namespace odradek::kafka::tiered
