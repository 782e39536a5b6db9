// Finds the servers, partitions and transactions that have not recovered yet.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/protocol/list_of_brokers.h"
#include "model/cluster/outcome/pending_work.h"
#include "model/cluster/process.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

namespace {

using namespace sim::literals;

// A broker's recovery can take three timeouts in a row: a request times out, its old session
// expires, and a leader notices a lagging follower.
sim::Duration server_recovery_timeout(Situation const& cluster)
{
    ClusterSpec const& servers = cluster.scenario.cluster;
    sim::Duration controller_session;
    for (auto const& [index, overrides] : servers.controller_config)
        controller_session = std::max(controller_session,
                                      resolve_controller_config(cluster.scenario.run.kafka,
                                                                servers.config_of_controller(index))
                                          .broker_session_timeout);
    sim::Duration longest;
    for (NodeId const node : cluster.roster.brokers()) {
        BrokerConfig const& config = *cluster.engine.process(node).as<Broker>()->config().broker;
        sim::Duration const session =
            servers.zookeeper ? config.zookeeper_session_timeout
                              : std::max(config.broker_session_timeout, controller_session);
        sim::Duration const lag = std::min(config.replica_lag_time_max, open_ended_duration);
        longest =
            std::max(longest, std::max(config.request_timeout, config.replica_socket_timeout) +
                                  session + lag * 3 / 2 + config.replica_fetch_backoff);
    }
    return longest;
}

class ServerInspection {
public:
    ServerInspection(Situation const& cluster, std::vector<PendingWork>& work)
        : cluster_(cluster),
          work_(work),
          timeout_(server_recovery_timeout(cluster)),
          has_writes_(has_active_producer(cluster))
    {
    }

    void run()
    {
        inspect_controllers();
        for (NodeId const node : cluster_.present_brokers())
            inspect_broker(node);
        cluster_.image().for_each_partition(
            [&](TopicPartition id, PartitionRegistration const& state) {
                inspect_partition(id, state);
            });
        if (std::ranges::count(cluster_.scenario.expect.final_states, "preferred-leaders") != 0)
            inspect_preferred_leaders();
    }

private:
    using Kind = PendingWork::Kind;

    void add(Kind kind, std::string const& description, sim::Duration extra_time = {})
    {
        work_.push_back({kind, description, description, timeout_ + extra_time});
    }
    Partition const* running_replica(BrokerId broker, TopicPartition id) const
    {
        std::optional<NodeId> const node = cluster_.roster.broker_node(broker);
        return node && cluster_.engine.running(*node) ? cluster_.replica(broker, id) : nullptr;
    }
    void inspect_controllers();
    void inspect_broker(NodeId node);
    void inspect_coordinators(Broker const& broker, std::string const& name);
    void inspect_partition(TopicPartition id, PartitionRegistration const& state);
    void inspect_preferred_leaders();

    Situation const& cluster_;
    std::vector<PendingWork>& work_;
    sim::Duration timeout_;
    bool has_writes_;
};

void ServerInspection::inspect_controllers()
{
    std::optional<NodeId> const active = cluster_.controllers().active();
    if (!active)
        return add(Kind::outage, "there is no active controller");
    auto const* const leader = cluster_.engine.process(*active).as<RaftClient>();
    for (NodeId const node : cluster_.roster.controllers())
        if (auto const* const voter = cluster_.engine.process(node).as<RaftClient>();
            leader != nullptr && voter != nullptr && cluster_.engine.running(node) &&
            voter->epoch() > leader->epoch())
            return add(Kind::background, "the metadata quorum is electing a leader");
}

void ServerInspection::inspect_broker(NodeId node)
{
    std::string const& name = cluster_.name(node);
    Broker const& broker = *cluster_.engine.process(node).as<Broker>();
    BrokerRegistration const* const registration = cluster_.image().broker(broker.id());
    // If the broker is missing from an ISR, inspect_partition() reports the outage instead, because
    // causes are found by partition.
    auto const outage_kind = [&] {
        bool is_missed = false;
        cluster_.image().for_each_partition(
            [&](TopicPartition, PartitionRegistration const& state) {
                is_missed = is_missed ||
                            (state.has_replica(broker.id()) && !contains(state.isr, broker.id()) &&
                             !contains(state.adding, broker.id()));
            });
        return is_missed ? Kind::background : Kind::outage;
    };
    if (!cluster_.engine.running(node) || !broker.serves()) {
        // Log recovery has no timeout, so disk activity counts as progress.
        add(outage_kind(), name + " is not serving requests");
        work_.back().progress = cluster_.engine.disk(cluster_.engine.host_of(node)).busy().ns;
        return;
    }
    if (registration != nullptr && registration->fenced)
        add(outage_kind(), name + " is fenced");
    inspect_coordinators(broker, name);
}

void ServerInspection::inspect_coordinators(Broker const& broker, std::string const& name)
{
    for (auto const& entry : broker.transactions().shards().entries()) {
        if (entry.loading)
            add(Kind::backlog, name + " is loading transactions");
        for (auto const& [id, transaction] : entry.shard.transactions) {
            using State = TransactionState;
            State const state = transaction.is.state;
            // An external producer was disconnected, possibly in the middle of a transaction.
            bool const is_open =
                state == State::ongoing && !cluster_.scenario.external && !has_writes_;
            if (!is_open && state != State::prepare_commit && state != State::prepare_abort)
                continue;
            add(Kind::backlog, fmt::format("the transaction of {} is {}", id, name_of(state)),
                is_open
                    ? transaction.is.timeout + broker.config().broker->transaction_abort_interval
                    : 0_s);
            work_.back().progress = transaction.is.start.ns;
            if (!transaction.is.partitions.empty())
                work_.back().place.partition =
                    cluster_.names.partition(transaction.is.partitions.front());
        }
    }
}

void ServerInspection::inspect_partition(TopicPartition id, PartitionRegistration const& state)
{
    auto const report = [&](Kind kind, std::string const& problem, std::int64_t progress = 0) {
        std::string const name = cluster_.names.partition(id);
        std::string const text = name + " " + problem;
        work_.push_back({kind, text, text, timeout_, progress, {name, {}}});
    };
    // Waiting cannot bring back a replica on a removed broker.
    for (BrokerId const broker : state.replicas)
        if (auto const node = cluster_.roster.broker_node(broker);
            node && cluster_.is_absent(*node) && !state.reassigning()) {
            report(Kind::outage, "has a replica on the removed " + cluster_.name(*node));
            work_.back().timeout = {};
            return;
        }
    Partition const* const leader = running_replica(state.leader, id);
    if (leader == nullptr || !leader->is_leader())
        return report(Kind::outage, "has no leader");
    bool is_replicated = leader->log().high_watermark() == leader->log().end();
    for (BrokerId const broker : state.replicas) {
        Partition const* const replica = running_replica(broker, id);
        if (replica != nullptr && contains(state.isr, broker)) {
            is_replicated = is_replicated && replica->log().end() == leader->log().end();
            continue;
        }
        // A follower that keeps up with new commits, but never joins the ISR, makes no progress.
        report(contains(state.adding, broker) ? Kind::background : Kind::outage,
               fmt::format("is not in sync on broker-{}", broker.value),
               (replica != nullptr ? replica->log().end() : Offset{0}) - leader->log().end());
    }
    if (state.reassigning())
        report(Kind::background, "is being reassigned");
    else if (!is_replicated && !has_writes_)
        report(Kind::background, "has records that are not replicated yet");
}

void ServerInspection::inspect_preferred_leaders()
{
    bool is_balanced = true;
    cluster_.image().for_each_partition([&](TopicPartition, PartitionRegistration const& state) {
        is_balanced = is_balanced && state.leader == state.replicas.front();
    });
    if (is_balanced)
        return;
    ControllerConfig const config = resolve_controller_config(
        cluster_.scenario.run.kafka, cluster_.scenario.cluster.config_of_controller(0));
    if (config.auto_leader_rebalance_enable)
        add(Kind::background, "a preferred leader election is due",
            std::min(config.leader_imbalance_check_interval, open_ended_duration));
}

}  // namespace

void add_server_work(Situation const& cluster, std::vector<PendingWork>& work)
{
    ServerInspection(cluster, work).run();
}

}  // namespace odradek::kafka
