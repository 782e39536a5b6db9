// The work that a cluster and its clients have yet to finish after all faults were healed.
//
// A timeout follows from Kafka's settings, and starts when the work is first seen after run.settle.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

struct PendingWork {
    // Whether the cluster counts as recovered if the run ends with this work.
    enum class Kind : std::uint8_t {
        outage,      // No.
        backlog,     // Yes, unless its timeout has expired.
        background,  // Yes. Invariants, `expect.final` checks or other notices report it.
    };

    Kind kind{};
    std::string subject;  // Identifies the work from one inspection to the next.
    std::string description;
    sim::Duration timeout;     // The longest time that Kafka may need to make progress.
    std::int64_t progress{0};  // A new maximum restarts the timeout.
    Shortfall place{};         // The affected partition or group, if any.
};

// Controllers, brokers, replicas, coordinators and transactions.
void add_server_work(Situation const& cluster, std::vector<PendingWork>& work);
// Simulated producers and consumers, except for the backlog of share groups.
void add_client_work(Situation const& cluster, std::vector<PendingWork>& work);

// Whether a producer's `stop` is still ahead, so that followers and consumers cannot catch up.
bool has_active_producer(Situation const& cluster);

}  // namespace odradek::kafka
