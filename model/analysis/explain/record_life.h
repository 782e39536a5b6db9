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

    // On its way to its acknowledgement, if it came so far.
    std::optional<sim::Instant> sent{};  // For the first time.
    // At who led then; and when his machine had worked on it.
    std::optional<sim::Instant> arrived{};
    std::optional<sim::Instant> written{};
    std::string leader{};
    std::optional<sim::Instant> committed{};
    std::optional<sim::Instant> acknowledged{};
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

// Of all that were acknowledged, the one that took longest.
struct SlowRecord {
    std::string name;
    std::string partition;
    std::uint64_t event{0};  // In which its producer was told.
    sim::Duration latency{};
    RecordId record{};
    sim::Duration blocked{};  // The part of its latency before send() had put it into a batch.
};
// Runs a cluster to its end. Nothing: none was acknowledged, or the run has external clients.
std::optional<SlowRecord> slowest_record(Cluster& cluster);

}  // namespace odradek::kafka::explain
