#include "model/cluster/steps/derived_events.h"

#include <algorithm>

#include "model/base/observations/any.h"

namespace odradek::kafka {

std::vector<Observation> const& DerivedEvents::derive(sim::Instant now,
                                                      Observation const& observation)
{
    events_.clear();
    if (auto const* const change = get_if<PartitionChanged>(&observation)) {
        change_partition(*change);
    } else if (auto const* const report = get_if<IsrCommitted>(&observation)) {
        Version const version{report->leader_epoch, report->partition_epoch};
        if (auto const known = partitions_.find(report->partition);
            known != partitions_.end() && known->second.version < version &&
            known->second.version.first == version.first) {
            known->second.version = version;
            known->second.is_from_leader = true;
            change_isr(report->partition, known->second, report->isr);
        }
    } else if (auto const* const registration = get_if<BrokerRegistered>(&observation)) {
        register_broker(*registration);
    } else if (auto const* const unfenced = get_if<BrokerUnfenced>(&observation)) {
        unfenced_.insert(unfenced->broker);
    } else if (auto const* const fenced = get_if<BrokerFenced>(&observation)) {
        unfenced_.erase(fenced->broker);
    } else if (auto const* const gone = get_if<BrokerUnregistered>(&observation)) {
        unfenced_.erase(gone->broker);
    } else if (auto const* const share = get_if<ShareGroupEvent>(&observation)) {
        bool const has_left = share->kind == ShareGroupEvent::Kind::left;
        if (has_left || share->kind == ShareGroupEvent::Kind::expired)
            events_.emplace_back(GroupMemberRemoved{share->broker, share->group, share->member,
                                                    has_left ? RemovalReason::left
                                                             : RemovalReason::session_expired});
    } else {
        observe_client(now, observation);
    }
    return events_;
}

void DerivedEvents::observe_client(sim::Instant now, Observation const& observation)
{
    if (auto const* const attempt = get_if<ProduceError>(&observation)) {
        if (std::exchange(last_failed_attempt_, now) != now)
            failed_attempts_.clear();
        failed_attempts_.push_back(*attempt);
    } else if (auto const* const failure = get_if<RecordsFailed>(&observation)) {
        fail_send(now, *failure);
    } else if (auto const* const ready = get_if<TransactionalProducerReady>(&observation)) {
        fenced_producers_.erase(ready->client);
        events_.emplace_back(ProducerIdAllocated{ready->client, ready->producer_id,
                                                 ready->producer_epoch, ready->transactional_id});
    } else if (auto const* const end = get_if<TransactionEnded>(&observation)) {
        if (end->error == Error::producer_fenced)
            fence(end->client);
    } else if (auto const* const error = get_if<ClientError>(&observation)) {
        if (error->name == to_string(Error::producer_fenced))
            fence(error->client);
    }
}

void DerivedEvents::change_partition(PartitionChanged const& change)
{
    TopicPartition const id = change.partition;
    Version const version{change.leader_epoch, change.partition_epoch};
    bool const is_reassigning = !change.adding.empty() || !change.removing.empty();
    auto const [entry, is_new] = partitions_.try_emplace(
        id, PartitionState{version, change.leader, change.isr, change.elr, is_reassigning});
    PartitionState& state = entry->second;
    if (is_new || (state.is_from_leader && version < state.version))
        return;
    if (state.leader != change.leader && state.leader != no_broker)
        events_.emplace_back(LeaderResigned{id, state.leader, change.leader, change.leader_epoch});
    if (state.leader != change.leader && change.leader != no_broker) {
        // The end of a reassignment can elect a replica in the change that adds it to the ISR.
        bool const was_eligible = std::ranges::contains(state.isr, change.leader) ||
                                  std::ranges::contains(state.elr, change.leader) ||
                                  state.is_reassigning;
        events_.emplace_back(
            LeaderElected{id, change.leader, change.leader_epoch, change.unclean || !was_eligible});
    }
    state = {version, change.leader, std::move(state.isr), change.elr, is_reassigning};
    change_isr(id, state, change.isr);
}

void DerivedEvents::change_isr(TopicPartition id, PartitionState& state,
                               std::vector<BrokerId> const& isr)
{
    for (BrokerId const replica : state.isr)
        if (!std::ranges::contains(isr, replica))
            events_.emplace_back(IsrShrunk{id, replica, state.leader});
    for (BrokerId const replica : isr)
        if (!std::ranges::contains(state.isr, replica))
            events_.emplace_back(IsrExpanded{id, replica, state.leader});
    state.isr = isr;
}

// A registration replaces the broker's earlier state.
void DerivedEvents::register_broker(BrokerRegistered const& registration)
{
    if (registration.fenced && unfenced_.erase(registration.broker) != 0)
        events_.emplace_back(BrokerFenced{registration.broker});
    else if (!registration.fenced && unfenced_.insert(registration.broker).second)
        events_.emplace_back(BrokerUnfenced{registration.broker});
}

// A send that fails with the error of its last attempt is one event.
void DerivedEvents::fail_send(sim::Instant now, RecordsFailed const& failure)
{
    auto const attempt = std::ranges::find_if(failed_attempts_, [&](ProduceError const& known) {
        return known.client == failure.client && known.partition == failure.partition &&
               known.error == failure.error;
    });
    if (attempt != failed_attempts_.end() && now == last_failed_attempt_)
        failed_attempts_.erase(attempt);
    else
        events_.emplace_back(
            ProduceError{failure.client, failure.partition, failure.error, failure.unknown_topic});
}

void DerivedEvents::fence(std::uint32_t client)
{
    if (fenced_producers_.insert(client).second)
        events_.emplace_back(ProducerFenced{client});
}

std::optional<BrokerId> location_of(Observation const& event)
{
    BrokerId leader = no_broker;
    if (auto const* const shrunk = get_if<IsrShrunk>(&event))
        leader = shrunk->leader;
    else if (auto const* const expanded = get_if<IsrExpanded>(&event))
        leader = expanded->leader;
    return leader == no_broker ? std::nullopt : std::optional{leader};
}

}  // namespace odradek::kafka
