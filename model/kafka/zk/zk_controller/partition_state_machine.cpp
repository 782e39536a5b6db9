#include "model/kafka/zk/zk_controller/partition_state_machine.h"

#include <map>
#include <string>
#include <utility>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/versions/metadata_version.h"
#include "model/base/words/partition.h"
#include "model/base/words/topic.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"

namespace odradek::kafka {

namespace {

using PartitionIs = ControllerContext::PartitionState;

// PartitionState.validPreviousStates
bool is_valid_partition_transition(PartitionIs from, PartitionIs to)
{
    switch (to) {
    case PartitionIs::created:
        return from == PartitionIs::non_existent;
    case PartitionIs::online:
    case PartitionIs::offline:
        return from != PartitionIs::non_existent;
    case PartitionIs::non_existent:
        return from == PartitionIs::offline;
    }
    return false;
}

std::vector<BrokerId> const no_brokers;

words::Registered as_registered(LeaderAndIsr const& is, std::vector<BrokerId> const& replicas)
{
    return {is.leader, is.leader_epoch, is.partition_epoch, replicas, is.isr, no_brokers};
}

}  // namespace

void PartitionStateMachine::start_up()
{
    ControllerContext& context = thread_.context;
    std::vector<std::pair<TopicPartition, State>> states;
    context.image().for_each_partition(
        [&](TopicPartition partition, PartitionRegistration const& is) {
            if (context.leadership(partition) == nullptr)
                states.emplace_back(partition, State::created);
            else if (!context.is_online(is.leader, partition))
                states.emplace_back(partition, State::offline);
        });
    for (auto const& [partition, state] : states)
        context.set_state(partition, state);
    trigger_online();
}

std::vector<PartitionStateMachine::Election>
PartitionStateMachine::trigger_online(std::optional<TopicId> topic)
{
    std::vector<TopicPartition> partitions = thread_.context.to_bring_online();
    if (topic)
        std::erase_if(partitions, [&](TopicPartition one) { return one.topic != *topic; });
    return change(partitions, State::online, ElectionStrategy::offline);
}

std::vector<PartitionStateMachine::Election>
PartitionStateMachine::change(std::vector<TopicPartition> const& partitions, State target,
                              ElectionStrategy strategy)
{
    ControllerContext& context = thread_.context;
    std::vector<TopicPartition> created;
    std::vector<TopicPartition> known;
    for (TopicPartition const partition : partitions) {
        State const from = context.state_of(partition);
        if (!is_valid_partition_transition(from, target))
            continue;
        if (target != State::online)
            context.set_state(partition, target);
        else
            (from == State::created ? created : known).push_back(partition);
    }
    if (target != State::online)
        return {};
    ControllerRequestBatch batch(thread_);
    batch_ = &batch;
    initialize(created);
    std::vector<Election> elections = elect(std::move(known), strategy);
    batch.send();
    batch_ = nullptr;
    return elections;
}

// The first live replica leads a new partition. All live replicas are in sync, since it is empty.
void PartitionStateMachine::initialize(std::vector<TopicPartition> const& partitions)
{
    ControllerContext& context = thread_.context;
    std::vector<std::pair<TopicPartition, LeaderAndIsr>> states;
    for (TopicPartition const partition : partitions) {
        std::vector<BrokerId> const replicas = context.assignment(partition).replicas;
        std::vector<BrokerId> const live = context.online_of(replicas, partition);
        if (live.empty())
            continue;
        thread_.note(
            words::PartitionPlaced{thread_.named(partition), replicas, live, live.front()});
        states.push_back({partition, LeaderAndIsr{live.front(), Epoch{0}, live}});
    }
    if (states.empty())
        return;
    auto const written = ControllerZkClient(thread_).create_partition_states(states);
    for (std::size_t i = 0; i < states.size(); ++i) {
        auto const& [partition, is] = states[i];
        // The retry of a creation whose response was lost finds its own znode.
        if (written[i].code != zookeeper::Code::ok &&
            !(written[i].code == zookeeper::Code::node_exists &&
              fixed_or_hit(proposed_fix(thread_.is.switches.written_isr_recognized),
                           "new-partition-stays-offline", {partition})))
            continue;
        thread_.put_leadership(partition, is);
        context.set_state(partition, State::online);
        batch_->add_leader_and_isr(is.isr, partition, true);
    }
}

std::vector<PartitionStateMachine::Election>
PartitionStateMachine::elect(std::vector<TopicPartition> partitions, ElectionStrategy strategy)
{
    std::vector<Election> done;
    while (!partitions.empty())
        elect_once(partitions, strategy, done);
    return done;
}

void PartitionStateMachine::elect_once(std::vector<TopicPartition>& partitions,
                                       ElectionStrategy strategy, std::vector<Election>& done)
{
    Error const in_vain = strategy == ElectionStrategy::preferred
                              ? Error::preferred_leader_not_available
                              : Error::eligible_leaders_not_available;
    ControllerContext& context = thread_.context;
    ControllerZkClient zk(thread_);
    std::vector<Candidate> candidates;
    auto const states = zk.partition_states(partitions);
    for (std::size_t i = 0; i < partitions.size(); ++i)
        // A state from a later epoch means that this controller has been deposed.
        if (!states[i] || states[i]->controller_epoch > context.epoch)
            done.push_back({partitions[i], in_vain});
        else
            candidates.push_back({partitions[i], states[i]->is});
    allow_unclean(candidates, strategy);
    bool const recovers = latest_metadata_version(thread_.is.version).leader_recovery();
    std::vector<std::pair<TopicPartition, LeaderAndIsr>> elected;
    std::vector<std::vector<BrokerId>> recipients;
    for (Candidate const& candidate : candidates) {
        ElectedLeader leader = elect_leader_by(strategy, context, candidate.partition,
                                               candidate.now, candidate.unclean, recovers);
        trace_election(candidate, strategy, leader);
        if (!leader.is) {
            done.push_back({candidate.partition, in_vain});
            continue;
        }
        if (strategy == ElectionStrategy::controlled_shutdown &&
            !thread_.is.switches.leaving_broker_told)
            std::erase_if(leader.recipients, [&](BrokerId one) { return !context.is_live(one); });
        elected.emplace_back(candidate.partition, *leader.is);
        recipients.push_back(std::move(leader.recipients));
    }
    partitions.clear();
    auto const written = zk.set_partition_states(elected);
    for (std::size_t i = 0; i < elected.size(); ++i) {
        auto& [partition, is] = elected[i];
        if (written[i].code == zookeeper::Code::bad_version) {
            partitions.push_back(partition);
            continue;
        }
        if (written[i].code != zookeeper::Code::ok) {
            done.push_back({partition, Error::unknown_server_error});
            continue;
        }
        is.partition_epoch = PartitionEpoch{written[i].version};
        thread_.put_leadership(partition, is);
        context.set_state(partition, State::online);
        batch_->add_leader_and_isr(recipients[i], partition);
        done.push_back({partition});
    }
}

// Reads a topic's configuration only if one of its partitions has no live ISR member.
void PartitionStateMachine::allow_unclean(std::vector<Candidate>& candidates,
                                          ElectionStrategy strategy)
{
    if (strategy != ElectionStrategy::offline && strategy != ElectionStrategy::offline_or_unclean)
        return;
    std::map<std::string, bool> topics;
    std::vector<std::pair<Candidate*, std::string>> lost;
    for (Candidate& candidate : candidates) {
        if (!thread_.context.online_of(candidate.now.isr, candidate.partition).empty())
            continue;
        if (strategy == ElectionStrategy::offline_or_unclean) {
            candidate.unclean = true;
            continue;
        }
        std::string const& topic = thread_.context.image().topic(candidate.partition.topic)->name();
        lost.emplace_back(&candidate, topic);
        topics[topic] = thread_.is.config.unclean_leader_election_enable;
    }
    std::vector<std::string> names;
    for (auto const& [name, enabled] : topics)
        names.push_back(name);
    auto const& answers = ControllerZkClient(thread_).read_all(names.size(), [&](std::size_t i) {
        return zookeeper::Operation{.verb = zookeeper::OpCode::get_data,
                                    .path = ConfigEntityZNode::path("topics", names[i])};
    });
    for (std::size_t i = 0; i < names.size(); ++i) {
        zookeeper::Result const& result = answers[i].results.front();
        if (result.code != zookeeper::Code::ok)
            continue;
        ConfigMap const& config = read<ConfigEntityZNode>(result.data).config;
        if (auto const at = config.find("unclean.leader.election.enable"); at != config.end())
            topics[names[i]] = at->second == "true";
    }
    for (auto const& [candidate, topic] : lost)
        candidate->unclean = topics[topic];
}

void PartitionStateMachine::trace_election(Candidate const& candidate, ElectionStrategy strategy,
                                           ElectedLeader const& elected)
{
    if (!thread_.is_heard())
        return;
    std::vector<BrokerId> const replicas = thread_.context.assignment(candidate.partition).replicas;
    LeaderAndIsr after = elected.is.value_or(candidate.now);
    if (elected.is)
        after.partition_epoch = after.partition_epoch.next();
    thread_.note(words::LeaderChosen{
        .partition = thread_.named(candidate.partition),
        .before = as_registered(candidate.now, replicas),
        .after = as_registered(after, replicas),
        .contest = contest_by(strategy, thread_.context, candidate.partition, candidate.now,
                              elected, candidate.unclean),
        .is_unclean = elected.is && !contains(candidate.now.isr, elected.is->leader)});
}

}  // namespace odradek::kafka
