// Detects a batch of a killed producer that reaches the log after a batch of its successor.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "model/causes/incidents.h"

namespace odradek::kafka {
class Cluster;
}

namespace odradek::kafka::explain {

class RestartIncidents {
public:
    RestartIncidents(Cluster const& cluster, Evidence& evidence)
        : cluster_(cluster), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);

private:
    void on_append(sim::Instant time, RecordsAppended const& append);

    Cluster const& cluster_;
    Evidence& evidence_;
    std::map<RecordId, std::uint32_t> senders_;  // The incarnation, by a batch's first record.
    // The latest incarnation of each client that has written to a partition.
    std::map<std::pair<std::uint32_t, TopicPartition>, std::uint32_t> latest_writers_;
};

}  // namespace odradek::kafka::explain
