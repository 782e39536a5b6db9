// Classifies events for the guided search, by hashes that leave out names, times and absolute
// offsets.
#pragma once

#include "model/analysis/guided/move.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::guided {

// A kind of event: a received message, a decision or an observation. It can trigger a fault.
struct Signal {
    std::uint64_t key{0};  // Depends on the compiler, so its value must not affect any choice.
    std::optional<TopicPartition> partition{};
};

// These two describe the cluster's last event, which must have been an input for a process.
void collect_signals(Cluster& cluster, std::vector<Signal>& signals);
Focus focus_of(Cluster& cluster, std::vector<Signal> const& signals);

// True if every partition has a leader and a full ISR, and no consumer is rebalancing.
bool has_recovered(Situation const& cluster);

constexpr std::uint64_t combine(std::uint64_t hash, std::uint64_t value)
{
    return sim::mix64(hash + 1) + value;
}

}  // namespace odradek::kafka::guided
