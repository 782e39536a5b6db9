// Trace events of the controller's decisions on partitions: leaders, ISRs and reassignments.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

struct Partition {
    std::string_view topic;  // Empty for an unknown topic.
    std::int32_t index{0};
};
std::string name(Partition const& partition);  // "orders-0"

// A partition's registration before or after a decision.
struct Registered {
    BrokerId leader;
    Epoch leader_epoch;
    PartitionEpoch partition_epoch;
    std::vector<BrokerId> const& replicas;
    std::vector<BrokerId> const& isr;
    std::vector<BrokerId> const& elr;
};

// Why a replica was elected, or was not.
struct Candidate {
    enum class Because : std::uint8_t {
        not_registered,
        shutting_down,
        fenced,
        leaving,  // Its replica is offline.
        not_in_isr,
        not_in_isr_or_elr,
        would_do,     // Eligible, but not chosen.
        comes_later,  // It follows the chosen replica in the replica list.
        // Reasons for being elected:
        stays,  // It is the current leader.
        is_preferred,
        is_in_isr,
        is_in_elr,
        is_alive,
        led_last,
        led_last_and_is_alive,
    };
    BrokerId broker;
    Because because;
};

// The candidates of a leader election.
struct Contest {
    std::vector<Candidate> candidates;  // In the order in which they were considered.
    bool has_elr{false};
    bool may_be_unclean{false};
};
// Describes an election: "broker-1 is fenced; broker-2 is in the ISR and alive: chosen".
std::string told(Contest const& contest, BrokerId leader, sim::Who const& node_names);

// The partition gets a new leader or loses its leader, or an election finds no candidate.
struct LeaderChosen {
    Partition partition;
    Registered before;
    Registered after;
    Contest contest;
    bool is_unclean{false};
};
sim::Note words_of(LeaderChosen const& event, sim::Who const& node_names);

struct ElectionRefused {
    Partition partition;
    bool is_unclean{false};  // False for a preferred election.
    Error error;
};
sim::Note words_of(ElectionRefused const& event, sim::Who const& node_names);

// The controller removes replicas from the ISR or ELR on its own. The leader is unchanged.
struct InSyncChanged {
    Partition partition;
    Registered before;
    Registered after;
};
sim::Note words_of(InSyncChanged const& event, sim::Who const& node_names);

// The controller accepts an ISR that the leader proposed.
struct IsrAccepted {
    Partition partition;
    Registered before;
    Registered after;
};
sim::Note words_of(IsrAccepted const& event, sim::Who const& node_names);

// The reason for rejecting a proposed ISR.
struct Objection {
    enum class Because : std::uint8_t {
        none,
        no_partition,
        leader_epoch,
        partition_epoch,
        other_leads,  // The sender is not the leader.
        no_replica,
        empty_or_repeated,
        lacks_leader,
        recovering_not_alone,
        recovering_again,
        not_registered,
        shutting_down,
        fenced,
        other_life,  // The leader reported a stale broker epoch for the replica.
    };
    Because because{Because::none};
    BrokerId broker{no_broker};  // The replica that causes the rejection.
    // The epoch in the leader's request, and the controller's value.
    std::int64_t theirs{0};
    std::int64_t ours{0};
};
struct IsrRefused {
    Partition partition;
    BrokerId leader;
    std::vector<BrokerId> const& isr;
    Objection objection;
    Error error;
};
sim::Note words_of(IsrRefused const& event, sim::Who const& node_names);

// The whole request is rejected, because the sender's broker epoch is stale.
struct IsrSenderStale {
    BrokerId broker;
    BrokerEpoch epoch;
    Error error;
};
sim::Note words_of(IsrSenderStale const& event, sim::Who const& node_names);

struct ReassignmentDecided {
    Partition partition;
    std::vector<BrokerId> const& from;
    std::vector<BrokerId> const& to;
    std::vector<BrokerId> const& adding;
    std::vector<BrokerId> const& removing;
};
sim::Note words_of(ReassignmentDecided const& event, sim::Who const& node_names);

struct ReassignmentCalledOff {
    Partition partition;
    std::vector<BrokerId> const& replicas;  // The replicas before the reassignment.
    std::vector<BrokerId> const& isr;
};
sim::Note words_of(ReassignmentCalledOff const& event, sim::Who const& node_names);

struct ReassignmentRefused {
    Partition partition;
    Error error;
    std::string_view message;
};
sim::Note words_of(ReassignmentRefused const& event, sim::Who const& node_names);

struct ReassignmentDone {
    Partition partition;
    Registered before;
    Registered after;
};
sim::Note words_of(ReassignmentDone const& event, sim::Who const& node_names);

// The replicas, or the lists of adding and removing replicas, have changed.
struct ReplicasRegistered {
    Partition partition;
    std::vector<BrokerId> const& replicas;
    std::vector<BrokerId> const& adding;
    std::vector<BrokerId> const& removing;
    Epoch leader_epoch;
};
sim::Note words_of(ReplicasRegistered const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
