// What became of one record: sent, written, replicated, acknowledged, read; cut away, lost,
// compacted or deleted.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::explain {

struct LifeEvent {
    std::uint64_t event{0};
    sim::Instant time;
    std::string process;
    std::string what;                  // "sends it to orders-0, in a batch of 3"
    std::string in_full;               // The same with the record's name.
    std::vector<std::string> reasons;  // What the process itself had to say of it.
    bool routine{false};               // As with every record: it is copied, and committed.
};

struct RecordLife {
    RecordId record;
    std::string name;  // "payments[0]#41"
    std::vector<LifeEvent> events;
    std::string end;  // Where it is when the run is over.
};

// The records that ever stood at an offset of a partition ("orders-0"), in the order in which they
// were written there. Runs the cluster to its end.
std::vector<RecordId> records_at(Cluster& cluster, std::string const& partition, Offset offset);

// Runs the cluster to its end. External clients are named during the run, and several client
// indexes can share a name.
std::optional<RecordId> find_sent_record(Cluster& cluster, std::string const& client,
                                         std::uint64_t number);

// Runs a cluster from its beginning to its end.
RecordLife life_of(Cluster& cluster, RecordId record);

}  // namespace odradek::kafka::explain
