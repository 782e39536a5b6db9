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
    void finish(check::ClusterEnd const& end, std::vector<check::Violation> const& violations);

private:
    void on_coordinator(sim::Instant time, CoordinatorLoaded const& loaded);
    void see_zookeeper(check::Fact const& fact);
    void see_quorum(check::Fact const& fact);
    void lose_metadata(Incident loss);
    void add_for_every_partition(Incident incident);

    Names const& names_;
    Evidence& evidence_;
    std::map<BrokerId, std::set<TopicPartition>> hosted_;
    std::map<BrokerId, std::set<TopicPartition>> failed_;  // In a failed log directory.
    std::int64_t committed_zxid_{0};
    std::set<BrokerId> voters_;
    std::map<BrokerId, Offset> stored_metadata_;  // The highest high watermark of each node.
    // The voters that restarted without committed records, until they have caught up.
    std::map<BrokerId, std::size_t> forgetful_voters_;  // With their index in `voter_losses_`.
    std::set<BrokerId> emptied_voters_;
    std::vector<Incident> voter_losses_;
};

}  // namespace odradek::kafka::explain
