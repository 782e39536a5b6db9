// Detects servers that continue with missing or outdated local state. Adds each case to the
// Evidence (incidents.h).
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "model/causes/incidents.h"
#include "model/cluster/deed.h"

namespace odradek::kafka::explain {

class ServerStateIncidents {
public:
    ServerStateIncidents(Names const& names, Evidence& evidence)
        : names_(names), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);
    void check_emptied_zookeepers(std::vector<Deed> const& steps,
                                  std::vector<check::Violation> const& violations);
    void check_emptied_observers();  // Only for a dynamic quorum.
    void finish(check::ClusterEnd const& end, std::vector<check::Violation> const& violations);

private:
    void on_coordinator(sim::Instant time, CoordinatorLoaded const& loaded);
    void track_zookeeper(check::Fact const& fact);
    void track_quorum(check::Fact const& fact);
    void record_metadata_loss(Incident loss);
    void add_for_every_partition(Incident incident);

    Names const& names_;
    Evidence& evidence_;
    std::map<BrokerId, std::set<TopicPartition>> hosted_;
    // The replicas in failed log directories.
    std::map<BrokerId, std::set<TopicPartition>> failed_;
    std::int64_t committed_zxid_{0};
    std::vector<sim::Instant> ensemble_elections_;
    std::set<BrokerId> voters_;
    std::map<BrokerId, Offset> stored_metadata_;  // The highest high watermark of each node.
    // The voters that restarted without committed records, until they have caught up. The value is
    // an index into `voter_losses_`.
    std::map<BrokerId, std::size_t> voters_with_lost_records_;
    std::set<BrokerId> emptied_voters_;
    std::map<BrokerId, sim::Instant> emptied_observers_;  // Until they follow the leader again.
    std::vector<Incident> voter_losses_;
};

}  // namespace odradek::kafka::explain
