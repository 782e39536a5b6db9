#include "model/check/metadata/migration.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/catalog/law_table.h"
#include "model/base/messages/zk/zab.h"
#include "model/check/metadata/state_path.h"
#include "model/kafka/zk/zookeeper/data_tree.h"

namespace odradek::kafka::check {

namespace {

// Without faults, a change is written and propagated well within this time (our choice).
constexpr sim::Duration dual_write_timeout{10'000'000'000};

std::string partition_state_text(BrokerId leader, Epoch epoch, std::vector<BrokerId> const& isr)
{
    std::string members;
    for (BrokerId const member : isr)
        members += (members.empty() ? "" : ", ") + std::to_string(member.value);
    return fmt::format("leader {}, leader epoch {}, ISR [{}]", leader.value, epoch.value, members);
}

}  // namespace

bool MigrationLaws::Committed::matches(TopicPartitionStateZNode const& state) const
{
    return state.leader == leader && state.leader_epoch == leader_epoch && state.isr == isr;
}

void MigrationLaws::see(Fact const& fact, Names const& names, Verdicts& verdicts)
{
    if (auto const* const change = get_if<PartitionChanged>(&fact.is))
        return on_committed(fact, *change);
    auto const* const written = get_if<ZnodesCommitted>(&fact.is);
    if (written == nullptr || written->zxid <= last_zxid_)
        return;
    last_zxid_ = written->zxid;
    auto const& transaction = static_cast<zookeeper::Transaction const&>(*written->transaction);
    for (zookeeper::ZnodeChange const& change : transaction->changes) {
        if (change.verb != zookeeper::OpCode::create && change.verb != zookeeper::OpCode::set_data)
            continue;
        if (change.path == ControllerZNode::path()) {
            has_kraft_controller_ =
                read<ControllerZNode>(change.data).kraft_controller_epoch != no_epoch;
        } else if (StatePath const state(change.path); state.partition >= 0) {
            auto const topic = topics_.find(state.topic);
            if (topic != topics_.end())
                on_state(fact, {topic->second, state.partition},
                         read<TopicPartitionStateZNode>(change.data), names, verdicts);
        } else if (change.path.starts_with(TopicZNode::parent() + "/") && change.data &&
                   change.path.find('/', TopicZNode::parent().size() + 1) == std::string::npos) {
            topics_[change.path.substr(TopicZNode::parent().size() + 1)] =
                read<TopicZNode>(change.data).topic;
        }
    }
}

void MigrationLaws::on_committed(Fact const& fact, PartitionChanged const& change)
{
    if (!has_kraft_controller_)
        return;
    last_change_ = {fact.time, fact.event};
    committed_[change.partition].push_back(
        {last_change_, change.leader, change.leader_epoch, change.isr});
}

void MigrationLaws::on_state(Fact const& fact, TopicPartition partition,
                             TopicPartitionStateZNode const& state, Names const& names,
                             Verdicts& verdicts)
{
    std::deque<Committed>& committed = committed_[partition];
    if (!has_kraft_controller_) {  // The metadata log will start from this state.
        committed = {{{fact.time, fact.event}, state.leader, state.leader_epoch, state.isr}};
        return;
    }
    verdicts.exercised(law("log-before-zookeeper"));
    auto const found =
        std::find_if(committed.begin(), committed.end(),
                     [&](Committed const& candidate) { return candidate.matches(state); });
    if (found != committed.end()) {
        committed.erase(committed.begin(), found);
        return;
    }
    std::vector<Proof> proofs;
    if (!committed.empty())
        proofs.push_back(
            {committed.back().at,
             "the metadata log has " + partition_state_text(committed.back().leader,
                                                            committed.back().leader_epoch,
                                                            committed.back().isr)});
    verdicts.violated(
        law("log-before-zookeeper"),
        violation_at(fact, partition,
                     fmt::format("{} was written to ZooKeeper with {}, but that state is outdated "
                                 "or not committed in the metadata log",
                                 names.partition(partition),
                                 partition_state_text(state.leader, state.leader_epoch, state.isr)),
                     std::move(proofs)));
}

void MigrationLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const
{
    if (!has_kraft_controller_ || end.znodes == nullptr || end.settled_for < dual_write_timeout ||
        end.time - last_change_.time < dual_write_timeout)
        return;
    MetadataImage image;
    for (NodeEnd const& node : end.nodes)
        if (node.running && node.reads_log && node.image.end_offset() >= image.end_offset())
            image = node.image;
    if (image.zk_migration() != ZkMigrationState::migration)
        return;
    verdicts.exercised(law("zookeeper-agrees-with-log"));
    auto const violated = [&](TopicPartition partition, std::string message) {
        verdicts.violated(law("zookeeper-agrees-with-log"),
                          violation_of(partition, {end.time, 0}, 1, std::move(message)));
    };
    for (TopicView const& topic : image.topics()) {
        for (std::int32_t i = 0; i < topic.partition_count(); ++i) {
            PartitionRegistration const& registration = topic.partition(i);
            zookeeper::Znode const* const node =
                end.znodes->find(TopicPartitionStateZNode::path(topic.name(), i));
            TopicPartition const partition{topic.id(), i};
            std::string const in_log = partition_state_text(
                registration.leader, registration.leader_epoch, registration.isr);
            if (node == nullptr) {
                violated(partition,
                         fmt::format("ZooKeeper has no state for {}, but the metadata log has {}",
                                     names.partition(partition), in_log));
                continue;
            }
            auto const& state = read<TopicPartitionStateZNode>(node->data);
            if (std::string const in_zookeeper =
                    partition_state_text(state.leader, state.leader_epoch, state.isr);
                in_zookeeper != in_log)
                violated(partition, fmt::format("{}: ZooKeeper has {}, but the metadata log has {}",
                                                names.partition(partition), in_zookeeper, in_log));
        }
    }
    if (zookeeper::Znode const* const topics = end.znodes->find(TopicZNode::parent()))
        for (auto const& [name, node] : topics->children)
            if (!image.topic(name))
                violated(
                    {names.topic_id(name), 0},
                    fmt::format("topic {} exists in ZooKeeper but not in the metadata log", name));
}

}  // namespace odradek::kafka::check
