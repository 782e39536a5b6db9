// Derives the events that are a difference between two states, or that several processes report in
// different ways. Simulated and real runs share it, so each event has one definition in all modes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/derived.h"
#include "model/base/observations/observation.h"
#include "sim/time.h"

namespace odradek::kafka {

class DerivedEvents {
public:
    // Pass every observation of a run, in order. The result is valid until the next call.
    std::vector<Observation> const& derive(sim::Instant now, Observation const& observation);

private:
    using Version = std::pair<Epoch, PartitionEpoch>;
    struct PartitionState {
        Version version;
        BrokerId leader;
        std::vector<BrokerId> isr;
        std::vector<BrokerId> elr;
        bool is_reassigning{false};
        bool is_from_leader{false};  // With ZooKeeper, a leader can be ahead of the controller.
    };

    void change_partition(PartitionChanged const& change);
    void change_isr(TopicPartition id, PartitionState& state, std::vector<BrokerId> const& isr);
    void register_broker(BrokerRegistered const& registration);
    void fail_send(sim::Instant now, RecordsFailed const& failure);
    void fence(std::uint32_t client);
    void observe_client(sim::Instant now, Observation const& observation);

    std::vector<Observation> events_;
    std::map<TopicPartition, PartitionState> partitions_;
    std::set<BrokerId> unfenced_;
    std::set<std::uint32_t> fenced_producers_;
    // The failed attempts of the latest instant with one, which no failed send has repeated yet.
    std::vector<ProduceError> failed_attempts_;
    sim::Instant last_failed_attempt_;
};

// The broker that `there` selects for the event, if that is not the process that reported it.
std::optional<BrokerId> location_of(Observation const& event);

}  // namespace odradek::kafka
