// Detects followers that keep a divergent tail because the leader's epoch cache no longer shows
// where an epoch began. Adds each case to the Evidence (incidents.h).
#pragma once

#include <map>
#include <optional>

#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class DivergenceIncidents {
public:
    DivergenceIncidents(Names const& names, Evidence& evidence) : names_(names), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);

private:
    struct Replica {
        Offset tail{0};  // The end of its last batch; 0 for an empty log.
        Epoch last_epoch{no_epoch};
        Offset highest_log_start{0};
    };
    struct EpochHistory {
        Offset start{0};
        bool has_committed{false};
    };
    struct Partition {
        std::map<BrokerId, Replica> replicas;
        std::map<Epoch, EpochHistory> epochs;
        BrokerId leader{no_broker};
        Offset reverted_log_start{0};  // The leader had this log start before a restart lowered it.
        Offset compacted_to{0};
    };

    void on_leader(BecameLeader const& leader);
    void on_change(sim::Instant time, PartitionChanged const& change);
    std::optional<Incident> divergent_tail(sim::Instant time, TopicPartition id, BrokerId follower,
                                           Epoch up_to);

    Names const& names_;
    Evidence& evidence_;
    std::map<TopicPartition, Partition> partitions_;
};

}  // namespace odradek::kafka::explain
