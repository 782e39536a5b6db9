#include "model/kafka/zk/zk_controller/partition_state_machine.h"

#include <map>
#include <string>
#include <utility>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/zk_controller.h"
#include "model/base/versions/metadata_version.h"
#include "model/base/words/partition.h"
#include "model/base/words/topic.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"

namespace odradek::kafka {

namespace {

using ControllerPartitionState = ControllerContext::PartitionState;

// PartitionState.validPreviousStates
bool is_valid_partition_transition(ControllerPartitionState from, ControllerPartitionState to)
{
    switch (to) {
    case ControllerPartitionState::created:
        return from == ControllerPartitionState::non_existent;
    case ControllerPartitionState::online:
    case ControllerPartitionState::offline:
        return from != ControllerPartitionState::non_existent;
    case ControllerPartitionState::non_existent:
        return from == ControllerPartitionState::offline;
    }
    return false;
}

std::vector<BrokerId> const no_brokers;

words::Registered as_registered(LeaderAndIsr const& state, std::vector<BrokerId> const& replicas)
{
    return {state.leader, state.leader_epoch, state.partition_epoch,
            replicas,     state.isr,          no_brokers};
}

}  // namespace

void PartitionStateMachine::start_up()
{
    ControllerContext& context = thread_.context;
    std::vector<std::pair<TopicPartition, State>> states;
    context.image().for_each_partition(
        [&](TopicPartition partition, PartitionRegistration const& registration) {
            if (context.leadership(partition) == nullptr)
                states.emplace_back(partition, State::created);
            else if (!context.is_online(registration.leader, partition))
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
        std::erase_if(partitions,
                      [&](TopicPartition partition) { return partition.topic != *topic; });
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
        std::vector<BrokerId> const live = context.online_replicas(replicas, partition);
        if (live.empty())
            continue;
        thread_.note(
            words::PartitionPlaced{thread_.trace_name(partition), replicas, live, live.front()});
        states.push_back({partition, LeaderAndIsr{live.front(), Epoch{0}, live}});
    }
    if (states.empty())
        return;
    auto const written = ControllerZkClient(thread_).create_partition_states(states);
    for (std::size_t i = 0; i < states.size(); ++i) {
        auto const& [partition, state] = states[i];
        // The retry of a creation whose response was lost finds its own znode.
        if (written[i].code != zookeeper::Code::ok &&
            !(written[i].code == zookeeper::Code::node_exists &&
              fixed_or_hit(proposed_fix(thread_.identity.switches[rule::written_isr_recognized]),
                           "new-partition-stays-offline", {partition})))
            continue;
        thread_.put_leadership(partition, state);
        context.set_state(partition, State::online);
        batch_->add_leader_and_isr(state.isr, partition, true);
    }
}

std::vector<PartitionStateMachine::Election>
PartitionStateMachine::elect(std::vector<TopicPartition> partitions, ElectionStrategy strategy)
{
    std::vector<Election> results;
    while (!partitions.empty())
        elect_once(partitions, strategy, results);
    return results;
}

void PartitionStateMachine::elect_once(std::vector<TopicPartition>& partitions,
                                       ElectionStrategy strategy, std::vector<Election>& results)
{
    Error const no_leader_error = strategy == ElectionStrategy::preferred
                                      ? Error::preferred_leader_not_available
                                      : Error::eligible_leaders_not_available;
    ControllerContext& context = thread_.context;
    ControllerZkClient zk(thread_);
    std::vector<Candidate> candidates;
    auto const states = zk.partition_states(partitions);
    for (std::size_t i = 0; i < partitions.size(); ++i)
        // A state from a later epoch means that this controller has been deposed.
        if (!states[i] || states[i]->controller_epoch > context.epoch)
            results.push_back({partitions[i], no_leader_error});
        else
            candidates.push_back({partitions[i], states[i]->leader_and_isr});
    allow_unclean(candidates, strategy);
    bool const recovers = latest_metadata_version(thread_.identity.version).leader_recovery();
    std::vector<std::pair<TopicPartition, LeaderAndIsr>> elected;
    std::vector<std::vector<BrokerId>> recipients;
    for (Candidate const& candidate : candidates) {
        ElectedLeader leader = elect_leader_by(strategy, context, candidate.partition,
                                               candidate.current, candidate.unclean, recovers);
        trace_election(candidate, strategy, leader);
        if (!leader.leader_and_isr) {
            results.push_back({candidate.partition, no_leader_error});
            continue;
        }
        if (strategy == ElectionStrategy::controlled_shutdown &&
            !thread_.identity.switches[rule::leaving_broker_told])
            std::erase_if(leader.recipients,
                          [&](BrokerId broker) { return !context.is_live(broker); });
        elected.emplace_back(candidate.partition, *leader.leader_and_isr);
        recipients.push_back(std::move(leader.recipients));
    }
    partitions.clear();
    auto const written = zk.set_partition_states(elected);
    for (std::size_t i = 0; i < elected.size(); ++i) {
        auto& [partition, state] = elected[i];
        if (written[i].code == zookeeper::Code::bad_version) {
            partitions.push_back(partition);
            continue;
        }
        if (written[i].code != zookeeper::Code::ok) {
            results.push_back({partition, Error::unknown_server_error});
            continue;
        }
        state.partition_epoch = PartitionEpoch{written[i].version};
        thread_.put_leadership(partition, state);
        context.set_state(partition, State::online);
        batch_->add_leader_and_isr(recipients[i], partition);
        results.push_back({partition});
    }
}

// Reads a topic's configuration only if one of its partitions has no live ISR member.
void PartitionStateMachine::allow_unclean(std::vector<Candidate>& candidates,
                                          ElectionStrategy strategy)
{
    if (strategy != ElectionStrategy::offline && strategy != ElectionStrategy::offline_or_unclean)
        return;
    std::map<std::string, bool> topics;
    std::vector<std::pair<Candidate*, std::string>> without_live_isr;
    for (Candidate& candidate : candidates) {
        if (!thread_.context.online_replicas(candidate.current.isr, candidate.partition).empty())
            continue;
        if (strategy == ElectionStrategy::offline_or_unclean) {
            candidate.unclean = true;
            continue;
        }
        std::string const& topic = thread_.context.image().topic(candidate.partition.topic)->name();
        without_live_isr.emplace_back(&candidate, topic);
        topics[topic] = thread_.identity.config.unclean_leader_election_enable;
    }
    std::vector<std::string> names;
    for (auto const& [name, enabled] : topics)
        names.push_back(name);
    auto const& responses = ControllerZkClient(thread_).read_all(names.size(), [&](std::size_t i) {
        return zookeeper::Operation{.verb = zookeeper::OpCode::get_data,
                                    .path = ConfigEntityZNode::path("topics", names[i])};
    });
    for (std::size_t i = 0; i < names.size(); ++i) {
        zookeeper::Result const& result = responses[i].results.front();
        if (result.code != zookeeper::Code::ok)
            continue;
        ConfigMap const& config = read<ConfigEntityZNode>(result.data).config;
        if (auto const at = config.find("unclean.leader.election.enable"); at != config.end())
            topics[names[i]] = at->second == "true";
    }
    for (auto const& [candidate, topic] : without_live_isr)
        candidate->unclean = topics[topic];
}

void PartitionStateMachine::trace_election(Candidate const& candidate, ElectionStrategy strategy,
                                           ElectedLeader const& elected)
{
    if (!thread_.is_tracing())
        return;
    std::vector<BrokerId> const replicas = thread_.context.assignment(candidate.partition).replicas;
    LeaderAndIsr after = elected.leader_and_isr.value_or(candidate.current);
    if (elected.leader_and_isr)
        after.partition_epoch = after.partition_epoch.next();
    thread_.note(words::LeaderChosen{
        .partition = thread_.trace_name(candidate.partition),
        .before = as_registered(candidate.current, replicas),
        .after = as_registered(after, replicas),
        .contest = describe_election(strategy, thread_.context, candidate.partition,
                                     candidate.current, elected, candidate.unclean),
        .is_unclean = elected.leader_and_isr &&
                      !contains(candidate.current.isr, elected.leader_and_isr->leader)});
}

}  // namespace odradek::kafka
