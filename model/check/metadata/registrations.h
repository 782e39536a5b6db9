// Laws of what the controller writes down about brokers and partitions: who may be eligible
// (KIP-966), who may be elected or taken into an ISR (KIP-841, KAFKA-13173, KAFKA-19522), when a
// reassignment is complete (KIP-455, KAFKA-15665), what a broker epoch names (KIP-631,
// KAFKA-16952).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/controller.h"
#include "model/check/replication/ledger.h"
#include "model/check/replication/replication.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class RegistrationLaws {
public:
    // A completed reassignment has its added replicas in sync, and all target replicas if it lowers
    // the replication factor. Before 4.3 (KAFKA-19975) Kafka always requires all of them.
    void require_all_targets(bool required) { all_targets_required_ = required; }

    // The ledger and the laws of replication have seen the fact already.
    void see(Fact const& fact, Ledger& ledger, ReplicationLaws& replication, Names const& names,
             Verdicts& verdicts);
    void see_znodes(Fact const& fact);  // For ZnodesCommitted.

private:
    // A controller that misses the response to a write reports the new state only when it, or its
    // successor, reads it again. These are the times at which ZooKeeper committed the decisions.
    struct WrittenState {
        BrokerId leader{no_broker};
        sim::Instant elected{sim::Instant::never()};
        std::map<BrokerId, sim::Instant> joined_isr;
    };
    // A partition as it was last registered.
    struct Known {
        bool seen{false};
        PartitionEpoch partition_epoch{-1};
        std::vector<BrokerId> replicas;
        std::vector<BrokerId> replicas_before;  // The change that made them so.
        std::vector<BrokerId> adding;
        std::vector<BrokerId> adding_before;
        std::vector<BrokerId> isr;
        std::vector<BrokerId> elr;
        std::int32_t min_isr{1};
    };

    void on_change(Fact const& fact, PartitionChanged const& change, Ledger& ledger,
                   ReplicationLaws& replication, Names const& names, Verdicts& verdicts);
    void check_elr(Fact const& fact, PartitionChanged const& change, Known const& before,
                   Names const& names, Verdicts& verdicts);
    void check_alive(Fact const& fact, PartitionChanged const& change, Known const& before,
                     Names const& names, Verdicts& verdicts);
    void check_holds(Fact const& fact, TopicPartition partition, BrokerId broker, Ledger& ledger,
                     ReplicationLaws& replication, Names const& names, Verdicts& verdicts);
    void check_reassignment(Fact const& fact, ReassignmentCompleted const& done, Names const& names,
                            Verdicts& verdicts);
    void on_registered(Fact const& fact, BrokerRegistered const& broker, Verdicts& verdicts);

    ByPartition<Known> partitions_;
    std::map<std::pair<std::string, std::int32_t>, WrittenState> written_;  // By topic name.
    std::int64_t last_zxid_{0};
    // During a migration ZooKeeper and the metadata log can disagree on which brokers are fenced.
    // A decision is checked against the view of the controller that made it.
    using Fences = std::map<BrokerId, std::optional<Moment>>;
    Fences& fences() { return from_log_now_ ? fenced_in_log_ : fenced_in_zookeeper_; }
    Fences fenced_in_log_;
    Fences fenced_in_zookeeper_;
    bool from_log_now_{false};
    std::map<BrokerId, std::set<TopicPartition>> eligible_;  // Partitions in whose ELR it is.
    // A restarted broker is checked when it is unfenced. The controller learns of lost records only
    // from its registration, and it cannot lead before then.
    std::set<BrokerId> restarted_;
    std::set<BrokerId> unregistered_;  // Those of them that have not registered again.
    std::map<std::pair<BrokerId, std::uint64_t>, BrokerEpoch> lives_;
    // In the event looked at: who registered, and whether some minimum was set.
    std::set<BrokerId> registered_now_;
    bool minimum_set_now_{false};
    std::uint64_t event_{0};
    bool all_targets_required_{false};
};

}  // namespace odradek::kafka::check
