// Watches for dynamic configuration changes. Each change adds a sequential znode that names the
// entity, and every broker reads it independently. Source: ZkConfigManager,
// ZkNodeChangeNotificationListener.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

class ZkConfigManager {
public:
    struct Change {
        std::string resource;  // "topic orders"
        ConfigMap configs;     // The complete new configuration.
    };

    // Reads pending notifications and sets the watch. Call once per session.
    void start(Env const& env, zookeeper::Client& client, Out& out);
    void on_zookeeper(Env const& env, zookeeper::Client::Event const& event,
                      zookeeper::Client& client, Out& out);
    std::vector<Change> take_changes() { return std::exchange(changes_, {}); }

private:
    void process(Env const& env, zookeeper::Client& client, Out& out);
    void read_changes(Env const& env, zookeeper::ResumableTask& task);

    zookeeper::ResumableTask task_;
    bool reading_{false};
    bool needs_read_{false};         // A notification arrived during the current read.
    std::string last_notification_;  // The last processed notification.
    // The time at which each notification was first seen. They are deleted after 15 minutes.
    std::map<std::string, Instant> seen_;
    std::vector<Change> changes_;
};

}  // namespace odradek::kafka
