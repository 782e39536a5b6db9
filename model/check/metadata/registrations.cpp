#include "model/check/metadata/registrations.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/messages/zk/zab.h"
#include "model/base/observations/quorum.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/check/metadata/state_path.h"
#include "model/check/metadata/zookeeper.h"
#include "sim/trace/describe.h"

namespace odradek::kafka::check {

void RegistrationLaws::see(Fact const& fact, Ledger& ledger, ReplicationLaws& replication,
                           Names const& names, Verdicts& verdicts)
{
    if (fact.event != event_) {
        event_ = fact.event;
        registered_now_.clear();
        minimum_set_now_ = false;
        from_log_now_ = false;
    }
    from_log_now_ = from_log_now_ || holds_alternative<MetadataCommitted>(fact.is);
    Moment const now{fact.time, fact.event};
    if (auto const* change = get_if<PartitionChanged>(&fact.is)) {
        on_change(fact, *change, ledger, replication, names, verdicts);
    } else if (auto const* fenced = get_if<BrokerFenced>(&fact.is)) {
        fences()[fenced->broker] = fences()[fenced->broker].value_or(now);
    } else if (auto const* unfenced = get_if<BrokerUnfenced>(&fact.is)) {
        fences()[unfenced->broker].reset();
        if (unregistered_.contains(unfenced->broker))
            return;  // A late decision about its previous incarnation.
        restarted_.erase(unfenced->broker);
        for (TopicPartition const partition : eligible_[unfenced->broker])
            check_holds(fact, partition, unfenced->broker, ledger, replication, names, verdicts);
    } else if (auto const* started = get_if<QuorumNodeStarted>(&fact.is)) {
        restarted_.insert(started->node.id);
        unregistered_.insert(started->node.id);
    } else if (auto const* registered = get_if<BrokerRegistered>(&fact.is)) {
        on_registered(fact, *registered, verdicts);
    } else if (auto const* gone = get_if<BrokerUnregistered>(&fact.is)) {
        registered_now_.insert(gone->broker);
        fences()[gone->broker] = now;
    } else if (auto const* config = get_if<ConfigChanged>(&fact.is)) {
        minimum_set_now_ = minimum_set_now_ || config->key == "min.insync.replicas";
    } else if (auto const* done = get_if<ReassignmentCompleted>(&fact.is)) {
        check_reassignment(fact, *done, names, verdicts);
    } else if (auto const* deleted = get_if<TopicDeleted>(&fact.is)) {
        for (auto& [broker, partitions] : eligible_)
            partitions.erase(partitions.lower_bound({deleted->topic, 0}),
                             partitions.lower_bound({deleted->topic.next(), 0}));
    }
}

void RegistrationLaws::see_znodes(Fact const& fact)
{
    auto const& committed = *get_if<ZnodesCommitted>(&fact.is);
    if (committed.zxid <= last_zxid_)
        return;
    last_zxid_ = committed.zxid;
    auto const& transaction = static_cast<zookeeper::Transaction const&>(*committed.transaction);
    for (zookeeper::ZnodeChange const& change : transaction->changes) {
        StatePath const path(change.path);
        if (path.partition < 0 || change.verb != zookeeper::OpCode::set_data)
            continue;
        auto const& state = read<TopicPartitionStateZNode>(change.data);
        WrittenState& written = written_[{std::string{path.topic}, path.partition}];
        if (std::exchange(written.leader, state.leader) != state.leader)
            written.elected = fact.time;
        std::erase_if(written.joined_isr,
                      [&](auto const& member) { return !contains(state.isr, member.first); });
        for (BrokerId const member : state.isr)
            written.joined_isr.try_emplace(member, fact.time);
    }
}

void RegistrationLaws::check_reassignment(Fact const& fact, ReassignmentCompleted const& done,
                                          Names const& names, Verdicts& verdicts)
{
    Known const& known = partitions_[done.partition];
    bool const only_reordered =
        known.adding_before.empty() &&
        std::is_permutation(done.replicas.begin(), done.replicas.end(),
                            known.replicas_before.begin(), known.replicas_before.end());
    if (done.cancelled || only_reordered)
        return;
    verdicts.exercised(law("reassignment-keeps-copies"));
    std::vector<BrokerId> const original = without(known.replicas_before, known.adding_before);
    bool const needs_all = all_targets_required_ || done.replicas.size() < original.size();
    for (BrokerId const replica : without(done.replicas, done.isr))
        if (needs_all || !contains(original, replica))
            verdicts.violated(
                law("reassignment-keeps-copies"),
                violation_at(fact, done.partition,
                             fmt::format("{}: the reassignment to {} was completed at {} while "
                                         "broker-{} was not in the ISR {}",
                                         names.partition(done.partition), sim::print(done.replicas),
                                         to_string(fact.time), replica.value,
                                         sim::print(done.isr))));
}

void RegistrationLaws::on_registered(Fact const& fact, BrokerRegistered const& broker,
                                     Verdicts& verdicts)
{
    registered_now_.insert(broker.broker);
    unregistered_.erase(broker.broker);
    fences()[broker.broker] =
        broker.fenced ? std::optional(Moment{fact.time, fact.event}) : std::nullopt;
    verdicts.exercised(law("incarnation-keeps-epoch"));
    auto const [known, is_new] =
        lives_.insert({{broker.broker, broker.incarnation}, broker.broker_epoch});
    if (!is_new && known->second != broker.broker_epoch)
        verdicts.violated(
            law("incarnation-keeps-epoch"),
            violation_at(fact, {},
                         fmt::format("broker-{} registered with broker epoch {} and then, in the "
                                     "same incarnation, with broker epoch {} at {}",
                                     broker.broker.value, known->second.value,
                                     broker.broker_epoch.value, to_string(fact.time))));
}

void RegistrationLaws::on_change(Fact const& fact, PartitionChanged const& change, Ledger& ledger,
                                 ReplicationLaws& replication, Names const& names,
                                 Verdicts& verdicts)
{
    Known& known = partitions_[change.partition];
    // A new controller may say again what the one before had committed last.
    if (known.seen && change.partition_epoch <= known.partition_epoch)
        return;
    if (known.seen) {
        check_elr(fact, change, known, names, verdicts);
        check_alive(fact, change, known, names, verdicts);
    }
    for (BrokerId const broker : known.elr)
        eligible_[broker].erase(change.partition);
    for (BrokerId const broker : change.elr) {
        eligible_[broker].insert(change.partition);
        if (!restarted_.contains(broker))
            check_holds(fact, change.partition, broker, ledger, replication, names, verdicts);
    }
    known.seen = true;
    known.partition_epoch = change.partition_epoch;
    known.replicas_before = std::exchange(known.replicas, change.replicas);
    known.adding_before = std::exchange(known.adding, change.adding);
    known.isr = change.isr;
    known.elr = change.elr;
    known.min_isr = change.min_isr;
}

void RegistrationLaws::check_elr(Fact const& fact, PartitionChanged const& change,
                                 Known const& before, Names const& names, Verdicts& verdicts)
{
    if (!change.elr_enabled)
        return;
    verdicts.exercised(law("isr-elr-disjoint"));
    for (BrokerId const broker : change.elr)
        if (contains(change.isr, broker))
            verdicts.violated(
                law("isr-elr-disjoint"),
                violation_at(fact, change.partition,
                             fmt::format("{}: broker-{} is in both the ISR {} and the ELR {}",
                                         names.partition(change.partition), broker.value,
                                         sim::print(change.isr), sim::print(change.elr))));
    // Who was there and is not may have come back without knowing what it has, or been given up:
    // it registers, or is forgotten, in the same batch. A minimum that is set, other replicas and
    // an unclean election begin anew.
    std::size_t const minimum = static_cast<std::size_t>(change.min_isr);
    bool const anew = change.unclean || minimum_set_now_ || before.min_isr != change.min_isr ||
                      before.replicas != change.replicas ||
                      before.isr.size() + before.elr.size() < minimum;
    if (anew || change.isr.size() + change.elr.size() >= minimum)
        return;
    verdicts.exercised(law("elr-keeps-minimum"));
    for (std::vector<BrokerId> const* list : {&before.isr, &before.elr})
        for (BrokerId const broker : *list)
            if (!contains(change.isr, broker) && !contains(change.elr, broker) &&
                registered_now_.count(broker) == 0)
                verdicts.violated(
                    law("elr-keeps-minimum"),
                    violation_at(
                        fact, change.partition,
                        fmt::format("{}: at {}, the combined size of ISR {} and ELR {} fell below "
                                    "min.insync.replicas={}: broker-{} was removed from ISR {} and "
                                    "ELR {} without an unclean restart",
                                    names.partition(change.partition), to_string(fact.time),
                                    sim::print(change.isr), sim::print(change.elr), change.min_isr,
                                    broker.value, sim::print(before.isr), sim::print(before.elr))));
}

void RegistrationLaws::check_alive(Fact const& fact, PartitionChanged const& change,
                                   Known const& before, Names const& names, Verdicts& verdicts)
{
    WrittenState written;
    if (auto const found =
            written_.find({names.topic(change.partition.topic), change.partition.partition});
        found != written_.end() && !from_log_now_)
        written = found->second;
    auto const is_fenced = [&](BrokerId broker, sim::Instant decided) {
        auto const at = fences().find(broker);
        return at != fences().end() && at->second && at->second->time <= decided;
    };
    auto const tell_fenced = [&](BrokerId broker) {
        return Proof{*fences()[broker], fmt::format("broker-{} is fenced", broker.value)};
    };
    if (change.leader_changed && change.leader != no_broker) {
        verdicts.exercised(law("elected-leader-alive"));
        if (is_fenced(change.leader, written.leader == change.leader ? written.elected : fact.time))
            verdicts.violated(
                law("elected-leader-alive"),
                violation_at(
                    fact, change.partition,
                    fmt::format("{}: broker-{} was elected leader of epoch {} while it was fenced",
                                names.partition(change.partition), change.leader.value,
                                change.leader_epoch.value),
                    {tell_fenced(change.leader),
                     {{fact.time, fact.event},
                      fmt::format("the controller elects broker-{} in epoch {}",
                                  change.leader.value, change.leader_epoch.value)}}));
    }
    for (BrokerId const member : change.isr) {
        if (contains(before.isr, member) || member == change.leader)
            continue;
        // Nobody leads: what a reassignment that was called off left behind.
        if (change.leader == no_broker)
            continue;
        verdicts.exercised(law("isr-members-alive"));
        auto const joined = written.joined_isr.find(member);
        if (is_fenced(member, joined != written.joined_isr.end() ? joined->second : fact.time))
            verdicts.violated(
                law("isr-members-alive"),
                violation_at(fact, change.partition,
                             fmt::format("{}: broker-{} joined the ISR {} while it was fenced",
                                         names.partition(change.partition), member.value,
                                         sim::print(change.isr)),
                             {tell_fenced(member),
                              {{fact.time, fact.event},
                               fmt::format("the controller changes the ISR to {}",
                                           sim::print(change.isr))}}));
    }
}

void RegistrationLaws::check_holds(Fact const& fact, TopicPartition partition, BrokerId broker,
                                   Ledger& ledger, ReplicationLaws& replication, Names const& names,
                                   Verdicts& verdicts)
{
    verdicts.exercised(law("elr-holds-committed"));
    std::optional<Offset> const lacks =
        replication.first_committed_missing(partition, ledger.of(partition).mirror(broker));
    if (!lacks)
        return;
    verdicts.violated(
        law("elr-holds-committed"),
        violation_at(fact, partition,
                     fmt::format("{}: broker-{} is an eligible leader replica, but lacks the "
                                 "committed record at offset {}",
                                 names.partition(partition), broker.value, lacks->value),
                     {{{fact.time, fact.event},
                       fmt::format("broker-{} is eligible for election with log end offset {}",
                                   broker.value, ledger.of(partition).mirror(broker).end.value)}}));
}

}  // namespace odradek::kafka::check
