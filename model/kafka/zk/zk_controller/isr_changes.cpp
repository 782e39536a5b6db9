#include "model/kafka/zk/zk_controller/isr_changes.h"

#include <map>
#include <utility>
#include <vector>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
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

std::vector<BrokerId> members_of(AlterPartitionPartition const& wanted)
{
    std::vector<BrokerId> members;
    for (IsrMember const& member : wanted.new_isr)
        members.push_back(member.broker);
    return members;
}

IsrValidation validate_isr_request(ControllerThread const& thread, BrokerId leader,
                                   AlterPartitionPartition const& wanted)
{
    ProtocolSwitches const& switches = thread.is.switches;
    PartitionRegistration const* const now = thread.context.leadership(wanted.partition);
    if (now == nullptr)
        return {Error::unknown_topic_or_partition, {Reason::no_partition}};
    Objection const leader_epoch{Reason::leader_epoch, no_broker, wanted.leader_epoch.value,
                                 now->leader_epoch.value};
    Objection const partition_epoch{Reason::partition_epoch, no_broker,
                                    wanted.partition_epoch.value, now->partition_epoch.value};
    std::vector<BrokerId> const members = members_of(wanted);
    // An epoch that is ahead of this controller must come from a newer one (KAFKA-14154).
    if (switches.newer_epochs_mean_not_controller && wanted.partition_epoch > now->partition_epoch)
        return {Error::not_controller, partition_epoch};
    if (switches.newer_epochs_mean_not_controller && wanted.leader_epoch > now->leader_epoch)
        return {Error::not_controller, leader_epoch};
    if (wanted.leader_epoch != now->leader_epoch)
        return {Error::fenced_leader_epoch, leader_epoch};
    // KAFKA-14144: if the state already matches, the response to an earlier request was lost.
    if (leader == now->leader && members == now->isr && wanted.recovery == now->recovery &&
        (switches.isr_written_already_is_success || wanted.partition_epoch == now->partition_epoch))
        return {Error::none, {}, true};
    if (wanted.partition_epoch != now->partition_epoch)
        return {Error::invalid_update_version, partition_epoch};
    if (wanted.recovery == LeaderRecoveryState::recovering && members.size() > 1)
        return {Error::invalid_request, {Reason::recovering_not_alone}};
    if (wanted.recovery == LeaderRecoveryState::recovering &&
        now->recovery == LeaderRecoveryState::recovered)
        return {Error::invalid_request, {Reason::recovering_again}};
    for (BrokerId const member : members) {
        BrokerRegistration const* const known = thread.context.image().broker(member);
        if (known == nullptr)
            return {Error::ineligible_replica, {Reason::not_registered, member}};
        if (switches.isr_members_active && known->in_controlled_shutdown)
            return {Error::ineligible_replica, {Reason::shutting_down, member}};
    }
    return {};
}

void fill_isr_response(PartitionRegistration const& now, AlterPartitionPartitionResponse& answer)
{
    answer.leader = now.leader;
    answer.leader_epoch = now.leader_epoch;
    answer.isr = now.isr;
    answer.partition_epoch = now.partition_epoch;
    answer.recovery = now.recovery;
}

// Writes the validated ISRs and reads them back.
void write_isrs(ControllerThread& thread,
                std::vector<std::pair<std::size_t, LeaderAndIsr>> const& isrs,
                AlterPartitionResponse& response)
{
    std::vector<std::pair<TopicPartition, LeaderAndIsr>> states;
    for (auto const& [place, is] : isrs)
        states.emplace_back(response.partitions[place].partition, is);
    ControllerZkClient zk(thread);
    auto const written = zk.set_partition_states(states);
    // A rejected write may be the retry of a successful one whose response was lost.
    bool const looks = proposed_fix(thread.is.switches.written_isr_recognized);
    std::vector<std::size_t> to_read;
    for (std::size_t i = 0; i < states.size(); ++i) {
        bool const is_refused = written[i].code == zookeeper::Code::bad_version;
        if (written[i].code == zookeeper::Code::ok ||
            (is_refused && fixed_or_hit(looks, "written-isr-recognized", {states[i].first})))
            to_read.push_back(i);
        if (written[i].code != zookeeper::Code::ok)
            response.partitions[isrs[i].first].error =
                is_refused ? Error::invalid_update_version : Error::unknown_server_error;
    }
    std::vector<TopicPartition> partitions;
    for (std::size_t const i : to_read)
        partitions.push_back(states[i].first);
    auto const read_again = zk.partition_states(partitions);
    for (std::size_t n = 0; n < to_read.size(); ++n) {
        if (!read_again[n])
            continue;
        LeaderAndIsr const& is = read_again[n]->is;
        LeaderAndIsr const& wanted = states[to_read[n]].second;
        thread.put_leadership(partitions[n], is);
        if (is.leader_epoch == wanted.leader_epoch && is.isr == wanted.isr)
            response.partitions[isrs[to_read[n]].first].error = Error::none;
    }
    for (auto const& [place, is] : isrs)
        if (AlterPartitionPartitionResponse& answer = response.partitions[place];
            answer.error == Error::none)
            fill_isr_response(*thread.context.leadership(answer.partition), answer);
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
    for (AlterPartitionPartition const& wanted : message.partitions) {
        AlterPartitionPartitionResponse& answer = response.partitions.emplace_back();
        answer.partition = wanted.partition;
        if (!context.image().topic(wanted.partition.topic)) {
            answer.error = Error::unknown_topic_id;
            continue;
        }
        touched.push_back(wanted.partition);
        std::vector<BrokerId> members = members_of(wanted);
        IsrValidation const validation = validate_isr_request(thread, message.broker, wanted);
        answer.error = validation.error;
        if (validation.error != Error::none) {
            thread.note(words::IsrRefused{thread.named(wanted.partition), message.broker, members,
                                          validation.objection, validation.error});
            continue;
        }
        PartitionRegistration const& now = *context.leadership(wanted.partition);
        fill_isr_response(now, answer);
        if (validation.already_applied)
            continue;
        thread.note(words::IsrAccepted{
            thread.named(wanted.partition),
            {now.leader, now.leader_epoch, now.partition_epoch, now.replicas, now.isr, no_members},
            {message.broker, now.leader_epoch, now.partition_epoch.next(), now.replicas, members,
             no_members}});
        to_write.emplace_back(response.partitions.size() - 1,
                              LeaderAndIsr{message.broker, wanted.leader_epoch, std::move(members),
                                           wanted.recovery, wanted.partition_epoch});
    }
    write_isrs(thread, to_write, response);
    send_update_metadata(thread, context.live_or_shutting_down(), touched);
    thread.reply(request, response);
    for (AlterPartitionPartitionResponse const& answer : response.partitions)
        if (answer.error == Error::none)
            PartitionReassignment(thread).on_isr_change(answer.partition);
}

}  // namespace odradek::kafka
