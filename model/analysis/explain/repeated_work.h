// Why a group has worked on a record twice: who did first, what was committed then, what took the
// partition from him, and who began again where.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster/cluster.h"
#include "sim/time.h"

namespace odradek::kafka::explain {

struct RepeatedWork {
    struct Fact {
        std::uint64_t event{0};
        std::string words;
        std::uint64_t when{0};  // So many events had been handled; their numbers are older.
        bool deed{false};       // Of the timeline or chaos.
        sim::Instant time{};
    };
    std::string partition;    // "orders-3"; empty: nothing was repeated.
    std::vector<Fact> facts;  // In order.
};

// The first time that it came to that, of any group or of this one. Runs a cluster from its
// beginning.
RepeatedWork first_repeated(Cluster& cluster, std::string const& group);

}  // namespace odradek::kafka::explain
