#include "model/analysis/explain/bearings.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/any.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/base/words/group.h"
#include "model/base/words/name.h"
#include "model/cluster/process.h"

namespace odradek::kafka::explain {

namespace {

using Kind = Matter::Kind;

}  // namespace

// One fact after the other; what no function below is about is routine.
class Bearings::Reader {
public:
    Reader(Bearings& known, std::string const& process, Cluster const& cluster,
           std::set<sim::Subject> const* asked, Bearing& to)
        : known_(known),
          process_(process),
          cluster_(cluster),
          names_(cluster.names()),
          asked_(asked),
          to_(to)
    {
    }

    template <class Other>
    void operator()(Other const& /*routine*/) const
    {
    }

    // -- What the controller decides
    void operator()(PartitionChanged const& is) const
    {
        std::string const name = names_.partition(is.partition);
        auto const [known, is_new] = known_.registered_.try_emplace(is.partition);
        Registered& before = known->second;
        rest(Kind::partition, name);
        std::vector<BrokerId> moved;
        for (BrokerId const id : is.replicas)
            if (contains(is.isr, id) != contains(before.isr, id))
                moved.push_back(id);
        if (is.leader_changed && before.leader != no_broker)
            moved.push_back(before.leader);
        for (BrokerId const id : moved) {
            rest(Kind::registration, broker(id));
            rest(Kind::condition, broker(id));
        }
        before = {is.leader, is.isr};
        change(Kind::partition, name);
        weigh(is_new              ? Weight::minor
              : is.unclean        ? Weight::turn
              : is.leader_changed ? Weight::decision
                                  : Weight::change);
    }
    void operator()(BrokerFenced const& is) const { register_anew(is.broker, Weight::decision); }
    void operator()(BrokerRegistered const& is) const { register_anew(is.broker, Weight::change); }
    void operator()(BrokerUnregistered const& is) const
    {
        register_anew(is.broker, Weight::decision);
    }
    void operator()(BrokerUnfenced const& is) const
    {
        rest(Kind::registration, broker(is.broker));
        change(Kind::registration, broker(is.broker));
        weigh(Weight::minor);
    }
    void operator()(ReassignmentStarted const& is) const { reassign(is.partition); }
    void operator()(ReassignmentCompleted const& is) const { reassign(is.partition); }

    // -- What brokers do with their replicas
    void operator()(BecameLeader const& is) const
    {
        std::string const name = names_.partition(is.partition);
        rest(Kind::partition, name);
        rest(Kind::log, name, process_);
        rest(Kind::role, name, process_);
        change(Kind::leader, name);
        change(Kind::role, name, process_);
        weigh(is.leader_epoch.value == 0 ? Weight::minor : Weight::decision);
    }
    void operator()(BecameFollower const& is) const
    {
        std::string const name = names_.partition(is.partition);
        rest(Kind::partition, name);
        rest(Kind::log, name, process_);
        rest(Kind::role, name, process_);
        change(Kind::role, name, process_);
        weigh(is.leader_epoch.value == 0 ? Weight::minor : Weight::change);
    }
    void operator()(LogTruncated const& is) const
    {
        std::string const name = names_.partition(is.partition);
        rest(Kind::role, name, process_);
        rest(Kind::leader, name);
        lose(name);
        weigh(is.from == is.to ? Weight::minor : Weight::turn);
    }
    void operator()(LogRecovered const& is) const
    {
        std::string const name = names_.partition(is.partition);
        rest(Kind::condition, process_);
        lose(name);
        weigh(Weight::change);
    }
    void operator()(ReplicaMoveChanged const& is) const
    {
        rest(Kind::condition, process_);
        if (is.state == MoveState::completed || is.state == MoveState::recovered)
            lose(names_.partition(is.partition));
        // Repeated last, because a short explanation keeps only the last lines of a startup.
        if (is.state == MoveState::recovered && !is.from.empty())
            to_.sayings.push_back({"has replaced its log with the future log in " + is.to,
                                   {subject(Kind::partition, names_.partition(is.partition))}});
        weigh(is.state == MoveState::recovered ? Weight::turn : Weight::change);
    }
    void operator()(ReplicaDeleted const& is) const
    {
        rest(Kind::partition, names_.partition(is.partition));
        lose(names_.partition(is.partition));
        weigh(Weight::decision);
    }
    void operator()(LogDirectoryFailed const& is) const
    {
        rest(Kind::condition, process_);
        for (TopicPartition const partition : is.replicas)
            lose(names_.partition(partition));
        weigh(Weight::turn);
    }
    void operator()(AppendFailed const& is) const
    {
        rest(Kind::condition, process_);
        lose(names_.partition(is.partition));
        weigh(Weight::decision);
    }
    void operator()(SegmentDeleted const& is) const { shorten(is.partition); }
    void operator()(LogStartRaised const& is) const { shorten(is.partition); }
    void operator()(LogCompacted const& is) const { shorten(is.partition); }

    // -- Tiered storage
    void operator()(TieredLogChanged const& is) const
    {
        using Change = TieredLogChanged::Kind;
        if (is.kind == Change::rebuild_started || is.kind == Change::disabled) {
            lose(names_.partition(is.partition));
            weigh(Weight::decision);
        } else if (is.kind == Change::rebuild_failed || is.kind == Change::rebuild_finished) {
            shorten(is.partition);
        } else {
            ask(is.partition);
        }
    }
    void operator()(RemoteSegmentChanged const& is) const { ask(is.partition); }
    void operator()(RemoteRead const& is) const { ask(is.partition); }

    // -- The metadata quorum
    void operator()(QuorumCandidacy const& /*is*/) const { stand(Weight::change); }
    void operator()(QuorumLeaderElected const& /*is*/) const { stand(Weight::decision); }
    void operator()(QuorumLeaderResigned const& /*is*/) const { stand(Weight::decision); }
    void operator()(QuorumLeaderDeposed const& /*is*/) const { stand(Weight::decision); }
    void operator()(MetadataTruncated const& /*is*/) const
    {
        rest(Kind::quorum, {});
        rest(Kind::metadata_log, {}, process_);
        change(Kind::metadata_log, {}, process_);
        weigh(Weight::turn);
    }
    void operator()(QuorumNodeStarted const& /*is*/) const
    {
        rest(Kind::condition, process_);
        rest(Kind::metadata_log, {}, process_);
        change(Kind::metadata_log, {}, process_);
        weigh(Weight::minor);
    }

    // -- Groups
    void operator()(GroupStateChanged const& is) const
    {
        // A rebalance begins with its reason, not with the one before.
        if (is.to != GroupState::preparing_rebalance)
            rest(Kind::group, is.group);
        change(Kind::group, is.group);
        weigh(is.to == GroupState::preparing_rebalance ? Weight::decision : Weight::change);
    }
    void operator()(GroupMemberRemoved const& is) const
    {
        rest(Kind::group, is.group);
        change(Kind::group, is.group);
        weigh(Weight::decision);
    }
    void operator()(TargetAssigned const& is) const
    {
        known_.assigned_.insert(is.group);
        rest(Kind::group, is.group);
        change(Kind::group, is.group);
        weigh(Weight::change);
    }
    void operator()(PartitionsAssigned const& is) const
    {
        known_.members_[is.member] = process_;
        join(is.group, Weight::change);
        say_who_else_has(is);
    }
    void operator()(PartitionsRevoked const& is) const { join(is.group, Weight::change); }
    void operator()(PartitionsLost const& is) const { join(is.group, Weight::decision); }
    void operator()(PositionFromCommitted const& is) const { join(is.group, Weight::decision); }
    void operator()(PositionMoved const& is) const
    {
        rest(Kind::leader, names_.partition(is.partition));
        rest(Kind::member, process_);
        change(Kind::member, process_);
        weigh(Weight::decision);
    }

    // -- Transactions
    void operator()(TransactionalProducerReady const& is) const
    {
        known_.transactional_ids_[is.client] = is.transactional_id;
        change(Kind::transaction, is.transactional_id);
        weigh(Weight::minor);
    }
    void operator()(TransactionBegan const& is) const
    {
        known_.transactional_ids_[is.client] = is.transactional_id;
        change(Kind::transaction, is.transactional_id);
        weigh(Weight::minor);
    }
    void operator()(TransactionEnding const& is) const { end(is.client, Weight::change); }
    void operator()(TransactionEnded const& is) const { end(is.client, Weight::change); }
    void operator()(TransactionStateChanged const& is) const
    {
        // What it was before says nothing of a transaction that only begins.
        bool const begins = is.to == TransactionState::ongoing && is.from != is.to;
        if (!begins)
            rest(Kind::transaction, is.transactional_id);
        change(Kind::transaction, is.transactional_id);
        weigh(is.after_failover ? Weight::decision : Weight::change);
    }
    void operator()(EndRefused const& is) const
    {
        rest(Kind::transaction, is.transactional_id);
        change(Kind::transaction, is.transactional_id);
        weigh(Weight::decision);
    }
    void operator()(CoordinatorLoaded const& is) const
    {
        rest(Kind::leader, names_.partition(is.partition));
        rest(Kind::coordinator, names_.partition(is.partition));
        change(Kind::coordinator, names_.partition(is.partition));
        weigh(Weight::change);
    }

    // -- Routine, which proves something
    // What becomes of a transaction becomes of its records.
    void operator()(RecordsSent const& is) const
    {
        if (asked_ != nullptr && is.batch->transactional)
            rest(Kind::transaction, known_.transactional_ids_[is.client]);
    }
    void operator()(RecordsAppended const& is) const { ask(is.partition); }
    void operator()(HighWatermarkAdvanced const& is) const { ask(is.partition); }
    void operator()(RecordsAcknowledged const& is) const { ask_leader(is.partition); }
    void operator()(RecordsConsumed const& is) const { ask_leader(is.partition); }
    void operator()(OffsetCommitted const& is) const
    {
        if (asked_ != nullptr)
            rest(Kind::group, is.group);
        std::string const partition = names_.partition(is.partition);
        words::Commit const now{is.transactional ? "a transaction" : client(is.member),
                                is.generation, is.offset, known_.assigned_.contains(is.group)};
        auto const [last, is_first] = known_.committed_.try_emplace({is.group, is.partition}, now);
        if (asked_ != nullptr && asked_->contains(subject(Kind::partition, partition)))
            say(words::CommitMoves{partition, now, is_first ? nullptr : &last->second});
        last->second = now;
    }
    void operator()(RecordsProcessed const& is) const
    {
        if (asked_ == nullptr)
            return;
        rest(Kind::group, is.group);
        rest(Kind::member, process_);
    }
    void operator()(BatchRefused const& is) const { ask(is.partition); }

    // -- Share groups
    void operator()(SharePartitionChanged const& is) const
    {
        std::string const partition = names_.partition(is.partition);
        bool const reloads = is.change == ShareChange::loaded || is.change == ShareChange::unloaded;
        bool const matters =
            reloads || is.error != Error::none || is.change == ShareChange::log_start ||
            is.change == ShareChange::lock_expired || is.change == ShareChange::aborted ||
            is.change == ShareChange::session_released;
        if (!matters && asked_ == nullptr)
            return;
        rest(Kind::group, is.group, partition);
        rest(Kind::role, partition, process_);
        rest(Kind::log, partition, process_);
        if (!matters)
            return;
        change(Kind::group, is.group, partition);
        weigh(reloads ? Weight::decision : Weight::change);
    }
    void operator()(ShareStateStored const& is) const
    {
        if (is.kind == ShareStateStored::Kind::written && asked_ == nullptr)
            return;
        rest(Kind::group, is.group, names_.partition(is.partition));
        if (is.kind != ShareStateStored::Kind::initialized)
            return;
        change(Kind::group, is.group, names_.partition(is.partition));
        weigh(Weight::decision);
    }

private:
    void rest(Kind kind, std::string name, std::string on = {}) const
    {
        to_.rests_on.push_back({kind, std::move(name), std::move(on)});
    }
    void change(Kind kind, std::string name, std::string on = {}) const
    {
        to_.changes.push_back({kind, std::move(name), std::move(on)});
    }
    template <class Fact>
    void say(Fact const& fact) const
    {
        to_.sayings.push_back(saying_of(sim::note_of(fact, cluster_.engine().who())));
    }
    void weigh(Weight weight) const { to_.weight = std::max(to_.weight, weight); }
    void register_anew(BrokerId id, Weight weight) const
    {
        rest(Kind::condition, broker(id));
        rest(Kind::registration, broker(id));
        change(Kind::registration, broker(id));
        weigh(weight);
    }
    void reassign(TopicPartition partition) const
    {
        rest(Kind::partition, names_.partition(partition));
        change(Kind::partition, names_.partition(partition));
        weigh(Weight::decision);
    }
    std::string broker(BrokerId id) const { return words::name(id, cluster_.engine().who()); }
    std::string client(std::string const& member) const
    {
        auto const known = known_.members_.find(member);
        return known == known_.members_.end() ? member : known->second;
    }
    // Who else has what it has now, by its own word.
    void say_who_else_has(PartitionsAssigned const& is) const
    {
        words::StillOwned still{is.group, {}};
        for (NodeId const node : cluster_.clients()) {
            std::string const& name = cluster_.engine().name_of_node(node);
            kafka::Reader const* const reader = cluster_.engine().process(node).as<kafka::Reader>();
            if (name == process_ || !cluster_.engine().running(node) || reader == nullptr ||
                reader->group() == nullptr || reader->group()->group() != is.group)
                continue;
            std::vector<std::string> both;
            for (TopicPartition const partition : reader->group()->assigned())
                if (std::binary_search(is.owned.begin(), is.owned.end(), partition))
                    both.push_back(names_.partition(partition));
            if (!both.empty())
                still.owners.push_back({name, std::move(both)});
        }
        if (!still.owners.empty())
            say(still);
    }
    void lose(std::string const& partition) const
    {
        rest(Kind::log, partition, process_);
        change(Kind::log, partition, process_);
    }
    void shorten(TopicPartition partition) const
    {
        lose(names_.partition(partition));
        weigh(Weight::change);
    }
    void stand(Weight weight) const
    {
        rest(Kind::quorum, {});
        rest(Kind::metadata_log, {}, process_);
        change(Kind::quorum, {});
        weigh(weight);
    }
    void join(std::string const& group, Weight weight) const
    {
        rest(Kind::group, group);
        rest(Kind::member, process_);
        change(Kind::member, process_);
        weigh(weight);
    }
    void end(std::uint32_t client, Weight weight) const
    {
        std::string const& id = known_.transactional_ids_[client];
        rest(Kind::transaction, id);
        change(Kind::transaction, id);
        weigh(weight);
    }
    void ask(TopicPartition partition) const
    {
        if (asked_ == nullptr)
            return;
        rest(Kind::role, names_.partition(partition), process_);
        rest(Kind::log, names_.partition(partition), process_);
    }
    void ask_leader(TopicPartition partition) const
    {
        if (asked_ != nullptr)
            rest(Kind::leader, names_.partition(partition));
    }

    Bearings& known_;
    std::string const& process_;
    Cluster const& cluster_;
    Names const& names_;
    std::set<sim::Subject> const* asked_;
    Bearing& to_;
};

void Bearings::add(Observation const& fact, std::string const& process, Cluster const& cluster,
                   std::set<sim::Subject> const* asked, Bearing& to)
{
    visit(Reader(*this, process, cluster, asked, to), fact);
}

}  // namespace odradek::kafka::explain
