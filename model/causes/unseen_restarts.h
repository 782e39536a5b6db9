// Finds the restarts that no ZooKeeper controller noticed, although other replicas kept running.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "model/check/history.h"

namespace odradek::kafka::explain {

class UnseenRestarts {
public:
    struct Restart {
        BrokerId broker{no_broker};
        std::size_t process{0};         // Counts the broker's registered processes from 0.
        std::vector<BrokerId> peers{};  // The in-sync replicas that had lost nothing.
    };

    void see(check::Fact const& fact);
    // The number of the broker's current process. It loads its logs before it registers.
    std::size_t current_process(BrokerId broker);
    // Only the end of the run shows that a peer was running, because its session outlives it.
    bool was_unseen(Restart const& restart, check::ClusterEnd const& end);

private:
    struct BrokerProcess {
        std::uint64_t incarnation{0};
        sim::Instant registered;
        sim::Instant last_active{};
        bool is_fenced{false};  // A controller saw its last session end.
        bool has_successor{false};
    };

    std::map<BrokerId, std::vector<BrokerProcess>> processes_;
};

}  // namespace odradek::kafka::explain
