// The configuration of a ZooKeeper server (zoo.cfg).
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "model/base/messages/zk/zab.h"
#include "model/base/process/out.h"

namespace odradek::zookeeper {

struct ServerConfig {
    ServerId id{1};                          // myid
    std::vector<kafka::NodeId> ensemble;     // Indexed by server ID minus 1.
    sim::Duration tick_time{2'000'000'000};  // tickTime
    sim::Duration min_session_timeout;       // minSessionTimeout; 0 means 2 ticks
    sim::Duration max_session_timeout;       // maxSessionTimeout; 0 means 20 ticks
    int sync_limit{5};                       // syncLimit, in ticks
    int init_limit{10};                      // initLimit
    int snap_count{100'000};                 // snapCount
    std::string data_dir{"zookeeper/"};      // dataDir

    std::size_t majority() const { return ensemble.size() / 2 + 1; }
    sim::Duration negotiate_timeout(sim::Duration timeout) const
    {
        sim::Duration const lower =
            min_session_timeout == sim::Duration{} ? 2 * tick_time : min_session_timeout;
        sim::Duration const upper =
            max_session_timeout == sim::Duration{} ? 20 * tick_time : max_session_timeout;
        return std::max(lower, std::min(timeout, upper));
    }
    kafka::NodeId node_of(ServerId server) const
    {
        return ensemble[static_cast<std::size_t>(server - 1)];
    }
};

}  // namespace odradek::zookeeper
