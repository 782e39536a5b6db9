#include "model/kafka/zk/zk_controller/isr_changes.h"

#include <map>
#include <utility>
#include <vector>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/controller.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/zk_controller.h"
#include "model/base/words/partition.h"
#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"
#include "model/kafka/zk/zk_controller/partition_reassignment.h"

namespace odradek::kafka {

namespace {

using words::Objection;
using Reason = Objection::Because;

std::vector<BrokerId> const no_members;

struct IsrValidation {
    Error error{Error::none};
    Objection objection{};
    bool already_applied{false};  // The request is a retry, and the ISR already matches.
};

std::vector<BrokerId> members_of(AlterPartitionPartition const& requested)
{
    std::vector<BrokerId> members;
    for (IsrMember const& member : requested.new_isr)
        members.push_back(member.broker);
    return members;
}

IsrValidation validate_isr_request(ControllerThread const& thread, BrokerId leader,
                                   AlterPartitionPartition const& requested)
{
    ProtocolSwitches const& switches = thread.identity.switches;
    PartitionRegistration const* const current = thread.context.leadership(requested.partition);
    if (current == nullptr)
        return {Error::unknown_topic_or_partition, {Reason::no_partition}};
    Objection const leader_epoch{Reason::leader_epoch, no_broker, requested.leader_epoch.value,
                                 current->leader_epoch.value};
    Objection const partition_epoch{Reason::partition_epoch, no_broker,
                                    requested.partition_epoch.value,
                                    current->partition_epoch.value};
    std::vector<BrokerId> const members = members_of(requested);
    // An epoch that is ahead of this controller must come from a newer one (KAFKA-14154).
    if (switches[rule::newer_epochs_mean_not_controller] &&
        requested.partition_epoch > current->partition_epoch)
        return {Error::not_controller, partition_epoch};
    if (switches[rule::newer_epochs_mean_not_controller] &&
        requested.leader_epoch > current->leader_epoch)
        return {Error::not_controller, leader_epoch};
    if (requested.leader_epoch != current->leader_epoch)
        return {Error::fenced_leader_epoch, leader_epoch};
    // KAFKA-14144: if the state already matches, the response to an earlier request was lost.
    if (leader == current->leader && members == current->isr &&
        requested.recovery == current->recovery &&
        (switches[rule::isr_written_already_is_success] ||
         requested.partition_epoch == current->partition_epoch))
        return {Error::none, {}, true};
    if (requested.partition_epoch != current->partition_epoch)
        return {Error::invalid_update_version, partition_epoch};
    if (requested.recovery == LeaderRecoveryState::recovering && members.size() > 1)
        return {Error::invalid_request, {Reason::recovering_not_alone}};
    if (requested.recovery == LeaderRecoveryState::recovering &&
        current->recovery == LeaderRecoveryState::recovered)
        return {Error::invalid_request, {Reason::recovering_again}};
    for (BrokerId const member : members) {
        BrokerRegistration const* const registration = thread.context.image().broker(member);
        if (registration == nullptr)
            return {Error::ineligible_replica, {Reason::not_registered, member}};
        if (switches[rule::isr_members_active] && registration->in_controlled_shutdown)
            return {Error::ineligible_replica, {Reason::shutting_down, member}};
    }
    return {};
}

void fill_isr_response(PartitionRegistration const& current,
                       AlterPartitionPartitionResponse& result)
{
    result.leader = current.leader;
    result.leader_epoch = current.leader_epoch;
    result.isr = current.isr;
    result.partition_epoch = current.partition_epoch;
    result.recovery = current.recovery;
}

// Writes the validated ISRs and reads them back.
void write_isrs(ControllerThread& thread,
                std::vector<std::pair<std::size_t, LeaderAndIsr>> const& isrs,
                AlterPartitionResponse& response)
{
    std::vector<std::pair<TopicPartition, LeaderAndIsr>> states;
    for (auto const& [index, state] : isrs)
        states.emplace_back(response.partitions[index].partition, state);
    ControllerZkClient zk(thread);
    auto const written = zk.set_partition_states(states);
    // A rejected write may be the retry of a successful one whose response was lost.
    bool const rereads_rejected =
        proposed_fix(thread.identity.switches[rule::written_isr_recognized]);
    std::vector<std::size_t> to_read;
    for (std::size_t i = 0; i < states.size(); ++i) {
        bool const is_rejected = written[i].code == zookeeper::Code::bad_version;
        if (written[i].code == zookeeper::Code::ok ||
            (is_rejected &&
             fixed_or_hit(rereads_rejected, "written-isr-recognized", {states[i].first})))
            to_read.push_back(i);
        if (written[i].code != zookeeper::Code::ok)
            response.partitions[isrs[i].first].error =
                is_rejected ? Error::invalid_update_version : Error::unknown_server_error;
    }
    std::vector<TopicPartition> partitions;
    for (std::size_t const i : to_read)
        partitions.push_back(states[i].first);
    auto const read_again = zk.partition_states(partitions);
    for (std::size_t n = 0; n < to_read.size(); ++n) {
        if (!read_again[n])
            continue;
        LeaderAndIsr const& state = read_again[n]->leader_and_isr;
        LeaderAndIsr const& requested = states[to_read[n]].second;
        thread.put_leadership(partitions[n], state);
        if (state.leader_epoch == requested.leader_epoch && state.isr == requested.isr)
            response.partitions[isrs[to_read[n]].first].error = Error::none;
    }
    for (auto const& [index, state] : isrs)
        if (AlterPartitionPartitionResponse& result = response.partitions[index];
            result.error == Error::none)
            fill_isr_response(*thread.context.leadership(result.partition), result);
}

}  // namespace

void on_alter_partition(ControllerThread& thread, RequestId request,
                        AlterPartitionRequest const& message)
{
    ControllerContext& context = thread.context;
    AlterPartitionResponse response;
    BrokerRegistration const* const sender = context.image().broker(message.broker);
    if (!thread.is_active())
        response.error = Error::not_controller;
    else if (sender == nullptr || sender->epoch != message.broker_epoch)
        response.error = Error::stale_broker_epoch;
    if (response.error != Error::none) {
        thread.note(words::IsrSenderStale{message.broker, message.broker_epoch, response.error});
        return thread.reply(request, response);
    }
    std::vector<std::pair<std::size_t, LeaderAndIsr>> to_write;
    std::vector<TopicPartition> touched;
    for (AlterPartitionPartition const& requested : message.partitions) {
        AlterPartitionPartitionResponse& result = response.partitions.emplace_back();
        result.partition = requested.partition;
        if (!context.image().topic(requested.partition.topic)) {
            result.error = Error::unknown_topic_id;
            continue;
        }
        touched.push_back(requested.partition);
        std::vector<BrokerId> members = members_of(requested);
        IsrValidation const validation = validate_isr_request(thread, message.broker, requested);
        result.error = validation.error;
        if (validation.error != Error::none) {
            thread.note(words::IsrRefused{thread.trace_name(requested.partition), message.broker,
                                          members, validation.objection, validation.error});
            continue;
        }
        PartitionRegistration const& current = *context.leadership(requested.partition);
        fill_isr_response(current, result);
        if (validation.already_applied)
            continue;
        thread.note(words::IsrAccepted{
            thread.trace_name(requested.partition),
            {current.leader, current.leader_epoch, current.partition_epoch, current.replicas,
             current.isr, no_members},
            {message.broker, current.leader_epoch, current.partition_epoch.next(), current.replicas,
             members, no_members}});
        to_write.emplace_back(response.partitions.size() - 1,
                              LeaderAndIsr{message.broker, requested.leader_epoch,
                                           std::move(members), requested.recovery,
                                           requested.partition_epoch});
    }
    write_isrs(thread, to_write, response);
    send_update_metadata(thread, context.live_or_shutting_down(), touched);
    thread.reply(request, response);
    for (AlterPartitionPartitionResponse const& result : response.partitions)
        if (result.error == Error::none)
            PartitionReassignment(thread).on_isr_change(result.partition);
}

}  // namespace odradek::kafka
