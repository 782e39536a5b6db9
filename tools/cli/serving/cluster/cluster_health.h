// Read-only queries about the current state of the simulated cluster of `odradek serve`.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "model/cluster/cluster.h"

namespace odradek::cli {

// "running", "starting", "stopping", "paused" or "down".
std::string_view server_state(kafka::Cluster const& cluster, sim::NodeId node);

// The first reason why the cluster is not healthy; empty if it is. In a healthy cluster, all
// servers run, all partitions have a leader and a full ISR, and every broker knows this.
std::string health_problem(kafka::Cluster const& cluster);

// True if the cluster is healthy, and has the scenario's topics and quotas.
bool is_ready_for_clients(kafka::Cluster const& cluster);

// Runs a new cluster until it is ready for clients, and returns the virtual time that a server can
// skip at startup. This time is bounded, and ends before the first step or fault.
sim::Instant measure_boot(kafka::Cluster& cluster, std::function<void()> const& on_progress);

struct ServedGroup {
    kafka::GroupState state{};
    std::size_t members{0};
    kafka::BrokerId coordinator;
};
// By group ID. Omits groups whose coordinator is unavailable or loading.
std::map<std::string, ServedGroup> current_groups(kafka::Cluster const& cluster);

}  // namespace odradek::cli
