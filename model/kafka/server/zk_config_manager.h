// Listens for changes of dynamic configurations: whoever makes one adds a sequential node that
// names the entity, and every broker reads it in its own time. Source: ZkConfigManager,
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
        ConfigMap configs;     // All that it has now.
    };

    // Looks what has changed, and watches from now on; in each session anew.
    void start(Env const& env, zookeeper::Client& client, Out& out);
    void on_zookeeper(Env const& env, zookeeper::Client::Event const& event,
                      zookeeper::Client& client, Out& out);
    std::vector<Change> take_changes() { return std::exchange(changes_, {}); }

private:
    void process(Env const& env, zookeeper::Client& client, Out& out);
    void read_changes(Env const& env, zookeeper::ResumableTask& task);

    zookeeper::ResumableTask task_;
    bool under_way_{false};
    bool wanted_{false};  // Something has changed while it looked.
    std::string last_;    // Notification that was executed last.
    // When each was seen first: they are deleted after 15 minutes.
    std::map<std::string, Instant> seen_;
    std::vector<Change> changes_;
};

}  // namespace odradek::kafka
