// Finds the acknowledged record with the highest latency, and the stages of its way, in one run.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/base/observations/replicas.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::explain {

struct WriteStages {
    std::optional<sim::Instant> sent;  // For the first time.
    // These three are of the last attempt.
    std::optional<sim::Instant> arrived;
    std::optional<sim::Instant> written;
    std::optional<sim::Instant> committed;
    BrokerId leader{no_broker};
    Offset offset{no_offset};
};

struct SlowRecord {
    std::string name;
    std::string partition;
    std::string leader;
    RecordId record;
    std::uint64_t event{0};  // Of its acknowledgement.
    sim::Instant acknowledged;
    sim::Duration latency;
    sim::Duration blocked;  // The part of its latency before send() had put it into a batch.
    WriteStages stages;
};

class SlowestRecordFinder {
public:
    void after_event(Cluster& cluster);
    // Empty if no record of a simulated producer was acknowledged.
    std::optional<SlowRecord> const& slowest() const { return slowest_; }

private:
    // By the client and number of a batch's first record.
    using Batches = std::map<std::pair<std::uint32_t, std::uint64_t>, WriteStages>;

    void observe(Cluster& cluster, Observation const& observation);
    void on_acknowledged(Cluster& cluster, RecordsAcknowledged const& acknowledged,
                         WriteStages const& stages);
    sim::Instant arrival_time(sim::Event const& event) const;

    std::map<TopicPartition, Batches> in_flight_;
    // By event. With machines, a request arrives in one event and is handled in a later one.
    std::vector<sim::Instant> arrival_times_;
    std::optional<SlowRecord> slowest_;
};

// Runs the cluster to its end.
std::optional<SlowRecord> slowest_record(Cluster& cluster);

}  // namespace odradek::kafka::explain
