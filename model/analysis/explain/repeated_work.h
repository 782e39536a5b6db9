// Explains why a group processed a record twice: the first consumer, the committed offset at that
// time, the loss of the partition, and the offset at which processing resumed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster/cluster.h"
#include "sim/time.h"

namespace odradek::kafka::explain {

struct RepeatedWork {
    // One line of the explanation.
    struct Fact {
        std::uint64_t event{0};
        std::string words;
        // Events handled so far. Event numbers are assigned earlier, at scheduling.
        std::uint64_t when{0};
        bool deed{false};  // True for a timeline action or a random fault.
        sim::Instant time{};
    };
    std::string partition;    // Such as "orders-3". Empty if nothing was repeated.
    std::vector<Fact> facts;  // In chronological order.
};

// Runs the cluster from its start, and returns the first repetition in `group`, or in any group if
// `group` is empty.
RepeatedWork first_repeated(Cluster& cluster, std::string const& group);

}  // namespace odradek::kafka::explain
