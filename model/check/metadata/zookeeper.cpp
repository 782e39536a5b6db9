#include "model/check/metadata/zookeeper.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/messages/zk/zab.h"
#include "model/check/metadata/state_path.h"

namespace odradek::kafka::check {

namespace {

// Enough time to elect a controller and propagate its metadata to all brokers. Our choice, above
// the default zookeeper.session.timeout.ms of 18 s.
constexpr sim::Duration metadata_propagation_limit{25'000'000'000};

}  // namespace

void ZooKeeperLaws::see(Fact const& fact, Names const& names, Verdicts& verdicts)
{
    auto const* const committed = get_if<ZnodesCommitted>(&fact.is);
    if (committed == nullptr || committed->zxid <= last_zxid_)
        return;
    last_zxid_ = committed->zxid;
    auto const& transaction = static_cast<zookeeper::Transaction const&>(*committed->transaction);
    BrokerId elected = no_broker;
    Epoch kraft_epoch = no_epoch;
    bool is_new_epoch = false;
    for (zookeeper::ZnodeChange const& change : transaction->changes) {
        bool const is_state = StatePath(change.path).partition >= 0;
        if (change.verb == zookeeper::OpCode::remove) {
            leader_epochs_.erase(change.path);
        } else if (change.verb != zookeeper::OpCode::create &&
                   change.verb != zookeeper::OpCode::set_data) {
            continue;
        } else if (change.path.starts_with(DeleteTopicZNode::parent() + "/")) {
            deleted_.insert(
                names.topic_id(change.path.substr(DeleteTopicZNode::parent().size() + 1)));
        } else if (change.path == ControllerZNode::path()) {
            auto const controller = read<ControllerZNode>(change.data);
            elected = controller.broker;
            kraft_epoch = controller.kraft_controller_epoch;
        } else if (change.path == ControllerEpochZNode::path()) {
            epoch_ = read<ControllerEpochZNode>(change.data).epoch;
            is_new_epoch = true;
        } else if (is_state) {
            on_state(fact, change.path, read<TopicPartitionStateZNode>(change.data), names,
                     verdicts);
        }
    }
    if (elected != no_broker || is_new_epoch)
        // A KRaft controller writes its KRaft epoch, unless KAFKA-20488 is fixed.
        states_epoch_ = kraft_epoch == no_epoch ? epoch_ : std::min(epoch_, kraft_epoch);
    if (elected != no_broker && is_new_epoch)
        on_elected(fact, elected, verdicts);
}

void ZooKeeperLaws::on_elected(Fact const& fact, BrokerId broker, Verdicts& verdicts)
{
    verdicts.exercised(law("controller-epoch-once"));
    auto const [entry, is_new] = controllers_.emplace(epoch_, broker);
    if (!is_new && entry->second != broker)
        verdicts.violated(
            law("controller-epoch-once"),
            violation_at(fact, {metadata_topic, 0},
                         fmt::format("broker-{} was elected controller in epoch {}, but broker-{} "
                                     "had already been elected in that epoch",
                                     broker.value, epoch_.value, entry->second.value)));
    last_election_ = {fact.time, fact.event};
}

void ZooKeeperLaws::on_state(Fact const& fact, std::string const& path,
                             TopicPartitionStateZNode const& state, Names const& names,
                             Verdicts& verdicts)
{
    StatePath const state_path(path);
    TopicPartition const partition{names.topic_id(std::string{state_path.topic}),
                                   state_path.partition};
    std::string const name = names.partition(partition);
    verdicts.exercised(law("deposed-controller-fenced"));
    if (state.controller_epoch < states_epoch_)
        verdicts.violated(
            law("deposed-controller-fenced"),
            violation_at(fact, partition,
                         fmt::format("the controller of epoch {} changed the state of {} after the "
                                     "controller of epoch {} was elected",
                                     state.controller_epoch.value, name, states_epoch_.value),
                         {{last_election_, fmt::format("the controller of epoch {} is elected",
                                                       states_epoch_.value)}}));
    verdicts.exercised(law("partition-state-forward"));
    auto const [entry, is_new] = leader_epochs_.emplace(path, state.leader_epoch);
    if (!is_new && state.leader_epoch < entry->second)
        verdicts.violated(
            law("partition-state-forward"),
            violation_at(fact, partition,
                         fmt::format("the leader epoch of {} decreased from {} to {}", name,
                                     entry->second.value, state.leader_epoch.value)));
    entry->second = state.leader_epoch;
}

void ZooKeeperLaws::check_topic_deletions(ClusterEnd const& end, Names const& names,
                                          Verdicts& verdicts) const
{
    if (!deleted_.empty())
        verdicts.exercised(law("deleted-topic-gone"));
    for (PartitionEnd const& partition : end.partitions)
        if (partition.partition.partition == 0 && deleted_.contains(partition.partition.topic))
            verdicts.violated(
                law("deleted-topic-gone"),
                violation_of(partition.partition, {end.time, 0}, 1,
                             fmt::format("{} was marked for deletion but still exists",
                                         names.partition(partition.partition))));
}

void ZooKeeperLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const
{
    if (last_zxid_ == 0 || end.settled_for < metadata_propagation_limit || end.controller.empty())
        return;
    check_topic_deletions(end, names, verdicts);
    for (NodeEnd const& node : end.nodes) {
        // A KRaft controller has no partitions before they are copied (KIP-866), and no metadata
        // before it has fetched from a leader. Other checkers cover these cases.
        if (!node.running || node.image.zk_migration() == ZkMigrationState::pre_migration ||
            (node.reads_log && node.image.end_offset() == Offset{0}))
            continue;
        verdicts.exercised(law("metadata-cache-agrees"));
        for (PartitionEnd const& partition : end.partitions) {
            PartitionRegistration const* const cached = node.image.partition(partition.partition);
            if (cached != nullptr && cached->leader == partition.leader)
                continue;
            std::string const name = names.partition(partition.partition);
            verdicts.violated(
                law("metadata-cache-agrees"),
                violation_of(partition.partition, {end.time, 0}, 1,
                             cached == nullptr
                                 ? fmt::format("{} has no metadata for {}", node.name, name)
                                 : fmt::format("{} lists broker {} as the leader of {}, but the "
                                               "controller lists broker {}",
                                               node.name, cached->leader.value, name,
                                               partition.leader.value)));
            break;
        }
    }
}

}  // namespace odradek::kafka::check
