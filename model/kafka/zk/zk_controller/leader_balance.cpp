#include "model/kafka/zk/zk_controller/leader_balance.h"

#include <map>
#include <vector>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/words/partition.h"
#include "model/kafka/zk/zk_controller/controller_election.h"
#include "model/kafka/zk/zk_controller/partition_state_machine.h"

namespace odradek::kafka {

namespace {

using PartitionState = ControllerContext::PartitionState;

struct PreferredPartitions {
    std::size_t partitions{0};
    std::vector<TopicPartition> led_elsewhere;
};

std::map<BrokerId, PreferredPartitions> by_preferred_leader(ControllerContext const& context)
{
    std::map<BrokerId, PreferredPartitions> brokers;
    context.image().for_each_partition(
        [&](TopicPartition partition, PartitionRegistration const& registration) {
            if (context.is_to_be_deleted(partition.topic))
                return;
            PreferredPartitions& broker = brokers[registration.replicas.front()];
            ++broker.partitions;
            if (context.leadership(partition) != nullptr && !registration.has_preferred_leader())
                broker.led_elsewhere.push_back(partition);
        });
    return brokers;
}

bool is_election_needed(ControllerContext const& context, TopicPartition partition, bool unclean)
{
    PartitionRegistration const& current = *context.leadership(partition);
    return unclean ? !current.has_leader() || !context.is_live(current.leader)
                   : !current.has_preferred_leader();
}

}  // namespace

void balance_leaders(ControllerThread& thread)
{
    ControllerContext& context = thread.context;
    auto const tolerated =
        static_cast<std::size_t>(thread.identity.config.leader_imbalance_per_broker_percentage);
    if (!context.image().imbalanced().empty())
        for (auto const& [broker, preferred] : by_preferred_leader(context)) {
            if (preferred.led_elsewhere.size() * 100 <= preferred.partitions * tolerated)
                continue;
            std::vector<TopicPartition> electable;
            for (TopicPartition const partition : preferred.led_elsewhere)
                if (context.is_online(broker, partition) &&
                    context.leadership(partition)->in_isr(broker))
                    electable.push_back(partition);
            PartitionStateMachine(thread).change(electable, PartitionState::online,
                                                 ElectionStrategy::preferred);
        }
    thread.arm(leader_balance_timer, thread.identity.config.leader_imbalance_check_interval);
}

void on_elect_leaders(ControllerThread& thread, RequestId request,
                      ElectLeadersRequest const& message)
{
    ControllerContext& context = thread.context;
    ElectLeadersResponse response;
    std::vector<TopicPartition> to_elect;
    for (TopicPartition const partition : message.partitions) {
        Error error = Error::none;
        if (!thread.is_active())
            error = Error::not_controller;
        else if (context.leadership(partition) == nullptr)
            error = Error::unknown_topic_or_partition;
        else if (context.is_to_be_deleted(partition.topic))
            error = Error::invalid_topic_exception;
        else if (!is_election_needed(context, partition, message.unclean))
            error = Error::election_not_needed;
        if (error == Error::none)
            to_elect.push_back(partition);
        else
            response.partitions.push_back({partition, error});
    }
    for (auto const& [partition, error] : PartitionStateMachine(thread).change(
             to_elect, PartitionState::online,
             message.unclean ? ElectionStrategy::offline_or_unclean : ElectionStrategy::preferred))
        response.partitions.push_back({partition, error});
    for (ElectLeadersPartitionResponse const& result : response.partitions)
        if (result.error != Error::none && context.image().topic(result.partition.topic))
            thread.note(words::ElectionRefused{thread.trace_name(result.partition), message.unclean,
                                               result.error});
    thread.reply_after_metadata_update(request, response);
}

void on_unclean_enabled(ControllerThread& thread, std::string const& topic)
{
    if (topic.empty())
        PartitionStateMachine(thread).trigger_online();
    else if (auto const known = thread.context.image().topic(topic))
        PartitionStateMachine(thread).trigger_online(known->id());
}

}  // namespace odradek::kafka
