#include "model/kafka/controller/alter_partition.h"

#include <algorithm>

#include "model/base/switches/rules/controller.h"
#include "model/kafka/controller/elections.h"

namespace odradek::kafka {

namespace {

using words::Objection;
using IsrFlaw = Objection::Because;

struct Verdict {
    Error error{Error::none};
    Objection objection{};
};

Objection ineligible_because(MetadataImage const& image, ProtocolSwitches const& switches,
                             IsrMember const& member)
{
    BrokerRegistration const* registration = image.broker(member.broker);
    if (registration == nullptr)
        return {IsrFlaw::not_registered, member.broker};
    if (switches[rule::isr_members_active] && registration->in_controlled_shutdown)
        return {IsrFlaw::shutting_down, member.broker};
    if (switches[rule::isr_members_active] && registration->fenced)
        return {IsrFlaw::fenced, member.broker};
    // The leader has heard from an earlier life of it, whose log this one may not have (KIP-903).
    if (switches[rule::isr_member_epochs] && member.broker_epoch != no_broker_epoch &&
        member.broker_epoch != registration->epoch)
        return {IsrFlaw::other_life, member.broker, member.broker_epoch.value,
                registration->epoch.value};
    return {};
}

Verdict validate(ControllerView const& cluster, BrokerId sender, PartitionRegistration const* now,
                 AlterPartitionPartition const& wanted)
{
    ProtocolSwitches const& switches = cluster.switches;
    if (now == nullptr)
        return {Error::unknown_topic_or_partition, {IsrFlaw::no_partition}};
    Objection const leader_epoch{IsrFlaw::leader_epoch, no_broker, wanted.leader_epoch.value,
                                 now->leader_epoch.value};
    Objection const partition_epoch{IsrFlaw::partition_epoch, no_broker,
                                    wanted.partition_epoch.value, now->partition_epoch.value};
    // Whoever knows more than this controller must have it from a newer one (KAFKA-14154).
    if (switches[rule::newer_epochs_mean_not_controller] && wanted.leader_epoch > now->leader_epoch)
        return {Error::not_controller, leader_epoch};
    if (switches[rule::newer_epochs_mean_not_controller] &&
        wanted.partition_epoch > now->partition_epoch)
        return {Error::not_controller, partition_epoch};
    if (wanted.leader_epoch != now->leader_epoch)
        return {Error::fenced_leader_epoch, leader_epoch};
    if (sender != now->leader)
        return {Error::invalid_request, {IsrFlaw::other_leads, now->leader}};
    if (switches[rule::partition_epoch_compare_and_set] &&
        wanted.partition_epoch != now->partition_epoch)
        return {Error::invalid_update_version, partition_epoch};
    std::vector<BrokerId> members;
    for (IsrMember const& member : wanted.new_isr) {
        if (!now->has_replica(member.broker))
            return {Error::invalid_request, {IsrFlaw::no_replica, member.broker}};
        members.push_back(member.broker);
    }
    std::sort(members.begin(), members.end());
    if (members.empty() || std::adjacent_find(members.begin(), members.end()) != members.end())
        return {Error::invalid_request, {IsrFlaw::empty_or_repeated}};
    if (!std::binary_search(members.begin(), members.end(), now->leader))
        return {Error::invalid_request, {IsrFlaw::lacks_leader}};
    if (wanted.recovery == LeaderRecoveryState::recovering && members.size() > 1)
        return {Error::invalid_request, {IsrFlaw::recovering_not_alone}};
    if (wanted.recovery == LeaderRecoveryState::recovering &&
        now->recovery == LeaderRecoveryState::recovered)
        return {Error::invalid_request, {IsrFlaw::recovering_again}};
    for (IsrMember const& member : wanted.new_isr) {
        Objection const objection = ineligible_because(cluster.image, switches, member);
        if (objection.because != IsrFlaw::none)
            return {Error::ineligible_replica, objection};
    }
    return {};
}

}  // namespace

Decision<AlterPartitionResponse> decide_alter_partition(ControllerView const& cluster,
                                                        AlterPartitionRequest const& request,
                                                        Out& out)
{
    Decision<AlterPartitionResponse> decision;
    decision.response.error =
        check_broker_epoch(cluster.image, request.broker, request.broker_epoch);
    if (decision.response.error != Error::none) {
        out.note(
            words::IsrSenderStale{request.broker, request.broker_epoch, decision.response.error});
        return decision;
    }
    for (AlterPartitionPartition const& wanted : request.partitions) {
        AlterPartitionPartitionResponse& answer = decision.response.partitions.emplace_back();
        answer.partition = wanted.partition;
        std::optional<TopicView> const topic = cluster.image.topic(wanted.partition.topic);
        if (!topic) {
            answer.error = Error::unknown_topic_id;
            continue;
        }
        words::Partition const partition{topic->name(), wanted.partition.partition};
        PartitionRegistration const* now = cluster.image.partition(wanted.partition);
        std::vector<BrokerId> isr;
        for (IsrMember const& member : wanted.new_isr)
            isr.push_back(member.broker);
        Verdict const verdict = validate(cluster, request.broker, now, wanted);
        if (verdict.error != Error::none) {
            answer.error = verdict.error;
            out.note(words::IsrRefused{partition, request.broker, isr, verdict.objection,
                                       verdict.error});
            continue;
        }
        PartitionChange const change{wanted.partition, *now, std::move(isr), wanted.recovery,
                                     automatic_election(cluster, topic->name())};
        LeaderAcceptor const acceptor(cluster.image, *now);
        BuiltChange const built =
            build_change(change, std::cref(acceptor), rules_of(cluster, *topic));
        PartitionRegistration after = *now;
        if (built.record) {
            after = merge(*now, *built.record);
            out.note(words::IsrAccepted{partition, registered(*now), registered(after)});
            if (now->reassigning() && !after.reassigning())
                out.note(words::ReassignmentDone{partition, registered(*now), registered(after)});
            decision.records.push_back(*built.record);
            if (built.record->leader && *built.record->leader != request.broker) {
                // The only answer that is an error and writes a record at once.
                answer.error = Error::new_leader_elected;
                continue;
            }
        }
        answer.leader = after.leader;
        answer.leader_epoch = after.leader_epoch;
        answer.isr = after.isr;
        answer.partition_epoch = after.partition_epoch;
        answer.recovery = after.recovery;
    }
    return decision;
}

}  // namespace odradek::kafka
