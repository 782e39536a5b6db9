#include "model/analysis/explain/waits.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/name.h"
#include "model/check/transactions/fates.h"
#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "model/kafka/kraft/epoch_words.h"

namespace odradek::kafka::explain {

namespace {

using check::ClusterEnd;

class Waits {
public:
    explicit Waits(Cluster const& cluster)
        : cluster_(cluster), who_(cluster.engine().who()), end_(cluster.state())
    {
    }

    std::vector<Wait> find()
    {
        quorum();
        brokers();
        for (check::PartitionEnd const& partition : end_.partitions) {
            replicas(partition);
            transactions_in(partition);
        }
        transactions();
        groups();
        clients();
        return std::move(waits_);
    }

private:
    void add(std::string who, std::string whom, std::string why)
    {
        waits_.push_back({std::move(who), std::move(whom), std::move(why)});
    }
    std::string broker_name(BrokerId id) const { return words::name(id, who_); }
    bool running(BrokerId broker) const
    {
        std::optional<NodeId> const node = cluster_.broker_node(broker);
        return node && cluster_.engine().running(*node);
    }

    void quorum()
    {
        if (!end_.controller.empty())
            return;
        for (NodeId const node : cluster_.situation().roster.zookeepers())
            ensemble(node);
        for (NodeId const node : cluster_.controllers()) {
            std::string const& name = cluster_.engine().name_of_node(node);
            RaftClient const& raft = *cluster_.engine().process(node).as<RaftClient>();
            add("the controller", name,
                cluster_.engine().running(node)
                    ? "the metadata quorum has no leader; this node " +
                          words::text_of(role_of(raft.state(), raft.epoch()), who_)
                    : "the metadata quorum has no leader; this node is down");
        }
    }

    void ensemble(NodeId node)
    {
        std::string const& name = cluster_.engine().name_of_node(node);
        if (!cluster_.engine().running(node))
            add("the controller", name,
                "no broker is the controller; this ZooKeeper server is down");
        else if (!cluster_.engine().process(node).as<zookeeper::Server>()->serves())
            add("the controller", name,
                "no broker is the controller; this ZooKeeper server is looking for a leader");
    }

    void brokers()
    {
        for (check::NodeEnd const& node : end_.nodes) {
            if (node.broker == no_broker)
                continue;
            NodeId const process = *cluster_.broker_node(node.broker);
            auto const* const lifecycle = cluster_.engine().process(process).as<BrokerLifecycle>();
            if (!node.running)
                add(node.name, "", "it is down");
            else if ((lifecycle != nullptr && lifecycle->is_fenced()) || end_.controller.empty())
                add(node.name, end_.controller.empty() ? "the controller" : end_.controller,
                    "it " + node.state);
        }
    }

    void replicas(check::PartitionEnd const& partition)
    {
        std::string const name = cluster_.names().partition(partition.partition);
        if (partition.leader == no_broker) {
            std::vector<BrokerId> may_lead = partition.isr;
            may_lead.insert(may_lead.end(), partition.elr.begin(), partition.elr.end());
            for (BrokerId const id : may_lead)
                add(name, broker_name(id),
                    fmt::format("the partition has no leader, and only an ISR or ELR member can be "
                                "elected; {} is {}",
                                broker_name(id), running(id) ? "running" : "down"));
            return;
        }
        check::ReplicaEnd const* const leader = end_.replica(partition.partition, partition.leader);
        for (BrokerId const id : partition.replicas) {
            if (std::find(partition.isr.begin(), partition.isr.end(), id) != partition.isr.end())
                continue;
            check::ReplicaEnd const* const replica = end_.replica(partition.partition, id);
            std::string why = fmt::format("the replica is out of sync on {}", broker_name(id));
            if (!running(id))
                why += ", which is down";
            else if (replica == nullptr)
                why += ", which has no log for the partition";
            else if (leader != nullptr && replica->leader_epoch < leader->leader_epoch)
                why += fmt::format(", which is in epoch {} instead of {}",
                                   replica->leader_epoch.value, leader->leader_epoch.value);
            else if (leader != nullptr)
                why += fmt::format(
                    ": its log ends at offset {}, while the log of leader {} ends at {}",
                    replica->log_end.value, broker_name(partition.leader), leader->log_end.value);
            add(name, broker_name(id), std::move(why));
        }
    }

    // Who reads what is committed waits for the first transaction that is open.
    void transactions_in(check::PartitionEnd const& partition)
    {
        check::ReplicaEnd const* const leader = end_.replica(partition.partition, partition.leader);
        if (leader == nullptr || leader->last_stable_offset >= leader->high_watermark)
            return;
        std::string const name = cluster_.names().partition(partition.partition);
        for (auto const& [batch, fate] : check::fates_of(*leader)) {
            if (fate != check::Fate::open || !batch->transactional)
                continue;
            std::string const producer = fmt::format(
                "producer {} epoch {}", batch->producer_id.value, batch->producer_epoch);
            auto const known =
                std::find_if(end_.transactions.begin(), end_.transactions.end(),
                             [id = batch->producer_id](check::TransactionEnd const& transaction) {
                                 return transaction.is.producer_id == id;
                             });
            bool const is_open = known != end_.transactions.end() &&
                                 std::find(known->is.partitions.begin(), known->is.partitions.end(),
                                           partition.partition) != known->is.partitions.end();
            add("readers of " + name,
                is_open ? "the transaction of " + known->transactional_id : std::string{},
                fmt::format("a transaction of {} has been open since offset {}, and the high "
                            "watermark is {}{}",
                            producer, batch->base_offset.value, leader->high_watermark.value,
                            is_open ? "" : "; no coordinator tracks it, so it will never end"));
            return;
        }
    }

    void transactions()
    {
        for (check::TransactionEnd const& transaction : end_.transactions) {
            TransactionState const state = transaction.is.state;
            bool const is_ending = state == TransactionState::prepare_commit ||
                                   state == TransactionState::prepare_abort;
            if (!is_ending && state != TransactionState::ongoing)
                continue;
            std::string const name = "the transaction of " + transaction.transactional_id;
            std::string const coordinator = broker_name(transaction.broker);
            if (transaction.pending)
                add(name, coordinator, "the coordinator is writing its next state");
            else if (!is_ending)
                add(name, "",
                    fmt::format(
                        "its producer has not ended it, and its timeout of {} has not expired",
                        words::brief(transaction.is.timeout)));
            for (TopicPartition const partition : transaction.is.partitions)
                if (is_ending && !transaction.pending)
                    add(name, "the marker in " + cluster_.names().partition(partition),
                        fmt::format("it is being {}: its coordinator, {}, is waiting for the "
                                    "partition leader to write the marker",
                                    state == TransactionState::prepare_commit ? "committed"
                                                                              : "aborted",
                                    coordinator));
        }
    }

    void groups()
    {
        for (check::NodeEnd const& node : end_.nodes) {
            if (node.broker == no_broker || !node.running)
                continue;
            for (auto const& shard : cluster_.broker(node.broker).groups().shards().entries()) {
                for (auto const& [name, group] : shard.shard.groups)
                    members_of(name, group, broker_name(node.broker));
                for (auto const& [name, group] : shard.shard.consumer_groups)
                    members_of(name, group, broker_name(node.broker));
            }
        }
    }
    void members_of(std::string const& name, ClassicGroup const& group, std::string const& by)
    {
        bool const joins = group.is(GroupState::preparing_rebalance);
        if (!joins && !group.is(GroupState::completing_rebalance))
            return;
        for (auto const& [id, member] : group.members())
            if (joins ? !member.awaiting_join : !member.awaiting_sync)
                add("group " + name, member.client_id,
                    fmt::format(
                        "a rebalance is in progress on coordinator {}; member {} has yet to {}", by,
                        id,
                        joins                 ? "rejoin"
                        : group.is_leader(id) ? "send the assignment"
                                              : "request its assignment"));
    }
    void members_of(std::string const& name, ConsumerGroup const& group, std::string const& by)
    {
        for (auto const& [id, member] : group.members())
            if (!member.has.reached(group.epoch()))
                add("group " + name, member.wants.client_id,
                    fmt::format("the group is in epoch {} on coordinator {}, but this member is "
                                "still in epoch {}{}",
                                group.epoch(), by, member.has.epoch,
                                member.has.revoking.empty() ? ""
                                                            : " and has partitions to revoke"));
    }

    void clients()
    {
        for (NodeId const node : cluster_.clients()) {
            auto const& process = cluster_.engine().process(node);
            std::string const& name = cluster_.engine().name_of_node(node);
            if (!cluster_.engine().running(node))
                continue;
            if (Producer const* const producer = process.as<Producer>()) {
                ProducerStatistics const& has = producer->statistics();
                std::uint64_t const settled =
                    has.records_acknowledged + has.records_failed + has.records_unknown;
                if (has.records_accepted > settled)
                    add(name, "",
                        fmt::format("{} of its records are still pending",
                                    has.records_accepted - settled));
            }
            Reader const* const reader = process.as<Reader>();
            if (reader == nullptr || reader->finished())
                continue;
            if (reader->group() != nullptr && !reader->group()->stable())
                add(name, "group " + reader->group()->group(),
                    "its group membership is not stable yet");
            read(name, *reader);
        }
    }
    void read(std::string const& name, Reader const& reader)
    {
        for (check::PartitionEnd const& partition : end_.partitions) {
            std::optional<Offset> const position = reader.position(partition.partition);
            check::ReplicaEnd const* const leader =
                end_.replica(partition.partition, partition.leader);
            if (!position || leader == nullptr || *position >= leader->high_watermark)
                continue;
            std::string const read = cluster_.names().partition(partition.partition);
            bool const is_held = leader->last_stable_offset < leader->high_watermark;
            add(name, is_held ? "readers of " + read : "",
                fmt::format("it is at offset {} of {}, whose high watermark is {}", position->value,
                            read, leader->high_watermark.value));
        }
    }

    Cluster const& cluster_;
    sim::Who const& who_;
    ClusterEnd end_;
    std::vector<Wait> waits_;
};

}  // namespace

std::vector<Wait> waits_in(Cluster const& cluster) { return Waits(cluster).find(); }

}  // namespace odradek::kafka::explain
