// Detects servers that continue with missing or outdated local state.
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class ServerStateIncidents {
public:
    ServerStateIncidents(Names const& names, Evidence& evidence)
        : names_(names), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);
    void finish(check::ClusterEnd const& end);

private:
    void on_coordinator(sim::Instant time, CoordinatorLoaded const& loaded);
    void see_zookeeper(check::Fact const& fact);
    void see_quorum(check::Fact const& fact);
    void add_for_every_partition(Incident incident);

    Names const& names_;
    Evidence& evidence_;
    std::map<BrokerId, std::set<TopicPartition>> hosted_;
    std::map<BrokerId, std::set<TopicPartition>> failed_;  // In a failed log directory.
    std::int64_t committed_zxid_{0};
    std::set<BrokerId> voters_;
    std::set<BrokerId> emptied_voters_;  // They have lost their metadata log, and not caught up.
    std::set<BrokerId> nodes_with_metadata_;
};

}  // namespace odradek::kafka::explain
