// A replica as leader: epochs, the high watermark, the in-sync replicas.
#include <algorithm>
#include <string>
#include <utility>

#include "model/base/messages/alter_partition.h"
#include "model/base/messages/fetch.h"
#include "model/base/messages/offsets_for_leader_epoch.h"
#include "model/base/observations/replicas.h"
#include "model/base/observations/transactions.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/replication.h"
#include "model/base/words/leader.h"
#include "model/base/words/replica.h"
#include "model/kafka/replica/high_watermark.h"
#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

std::vector<BrokerId> members(AlterPartitionPartition const& proposal)
{
    std::vector<BrokerId> brokers;
    for (IsrMember const& member : proposal.new_isr)
        brokers.push_back(member.broker);
    return brokers;
}

}  // namespace

std::vector<BrokerId> LeaderRole::maximal_isr() const
{
    return pending && pending->kind == IsrProposal::Kind::expand ? members(pending->sent) : isr;
}

std::size_t LeaderRole::maximal_isr_size() const
{
    return pending && pending->kind == IsrProposal::Kind::expand ? pending->sent.new_isr.size()
                                                                 : isr.size();
}

RemoteReplica* LeaderRole::find(BrokerId broker)
{
    for (RemoteReplica& remote : remotes)
        if (remote.broker == broker)
            return &remote;
    return nullptr;
}

RemoteReplica const* LeaderRole::find(BrokerId broker) const
{
    return const_cast<LeaderRole*>(this)->find(broker);
}

// Metadata names this broker leader. What was heard of followers in an earlier epoch is worth
// something only if it was heard here, as the leader.
Partition::Changed Partition::become_leader(ReplicaContext const& at, PartitionState const& state)
{
    Changed changed;
    if (state.partition_epoch < partition_epoch_)
        return changed;
    bool const led = is_leader();
    bool const new_epoch = state.leader_epoch > leader_epoch_;
    if (led && !new_epoch && state.partition_epoch == partition_epoch_) {
        if (at.switches[rule::proposal_outlives_equal_epoch])
            return changed;
        if (std::get<LeaderRole>(role_).pending)
            record_hit("proposal-outlives-equal-epoch", {id_});
    }
    // In an epoch that it has not heard of another may have led, and followers cut their logs.
    bool const missed = state.leader_epoch.value > leader_epoch_.value + 1;
    bool const remembers =
        led && !(missed && fixed_or_hit(at.switches[rule::reelected_leader_forgets_followers],
                                        "reelected-leader-forgets-followers", {id_}));
    if (!led)
        role_ = LeaderRole{};
    auto& role = std::get<LeaderRole>(role_);
    leader_ = at.self;
    was_led_ = true;
    replicas_ = state.replicas;
    topic_ = state.topic;
    assign_replicas(at, role);
    role.pending.reset();
    std::vector<BatchRef> markers;
    if (new_epoch) {
        if (state.recovery == LeaderRecoveryState::recovering &&
            fixed_or_hit(at.switches[rule::unclean_leader_cuts_to_stable],
                         "unclean-leader-cuts-to-stable", {id_}))
            markers = cut_to_stable(at);
        leader_epoch_ = state.leader_epoch;
        role.epoch_start = log_.end();
        if (at.switches[rule::epoch_start_persisted])
            log_.begin_epoch(leader_epoch_, at.out);
    }
    partition_epoch_ = state.partition_epoch;
    commit_isr(at, state.isr, led && !new_epoch);
    if (new_epoch)
        for (RemoteReplica& remote : role.remotes) {
            RemoteReplica const before = remote;
            remote = {};
            remote.broker = before.broker;
            remote.in_isr = before.in_isr;
            remote.in_maximal_isr = before.in_maximal_isr;
            if (remote.in_isr)
                remote.last_caught_up = at.env.wall;
            if (remembers) {
                remote.log_end = before.log_end;
                remote.log_start = before.log_start;
                remote.broker_epoch = before.broker_epoch;
                remote.leader_log_end_at_last_fetch = role.epoch_start;
                remote.last_fetch = remote.last_caught_up;
            }
        }
    changed.role = !led || new_epoch;
    if (changed.role) {
        report_leadership(at);
        at.out.note(words::Leads{.partition = name(),
                                 .epoch = leader_epoch_,
                                 .log_end = log_.end(),
                                 .high_watermark = log_.high_watermark(),
                                 .replicas = replicas_,
                                 .in_sync = role.isr});
    } else {
        tell_maximal_isr(at);
    }
    end_again(at, markers);
    changed.high_watermark = advance_high_watermark(at);
    return changed;
}

void Partition::report_leadership(ReplicaContext const& at) const
{
    if (at.is_listening)
        at.out.observe(BecameLeader{at.self, id_, leader_epoch_, partition_epoch_, log_.end(),
                                    log_.high_watermark(), log_.start()});
    else if (log_.end() == Offset{0})  // Only a role shows the checkers that a disk was replaced.
        at.out.observe(BecameFollower{at.self, id_, no_broker, leader_epoch_, log_.end(),
                                      log_.high_watermark()});
    tell_maximal_isr(at);
}

// Keeps what is known of replicas that stay.
void Partition::assign_replicas(ReplicaContext const& at, LeaderRole& role) const
{
    std::vector<RemoteReplica> remotes;
    for (BrokerId const broker : replicas_) {
        if (broker == at.self)
            continue;
        RemoteReplica const* known = role.find(broker);
        remotes.push_back(known != nullptr ? *known : RemoteReplica{});
        remotes.back().broker = broker;
    }
    role.remotes = std::move(remotes);
}

// The controller has decided. `same_epoch`: we led before, so a judge is told what changed.
void Partition::commit_isr(ReplicaContext const& at, std::vector<BrokerId> const& isr,
                           bool same_epoch)
{
    auto& role = std::get<LeaderRole>(role_);
    std::vector<BrokerId> const before = std::exchange(role.isr, isr);
    role.pending.reset();
    for (RemoteReplica& remote : role.remotes)
        remote.in_isr = remote.in_maximal_isr = contains(isr, remote.broker);
    if (same_epoch && before != isr)
        at.out.observe(IsrCommitted{at.self, id_, leader_epoch_, partition_epoch_, isr});
}

Partition::Verifying Partition::begin_verification(ReplicaContext const& at,
                                                   RecordBatch const& batch, bool epoch_each)
{
    if (!is_leader() || !batch.transactional || batch.producer_id == no_producer)
        return {};
    Error const fenced = log_.producers().check_epoch(batch);
    if (fenced == Error::none)
        return {log_.begin_verification(at.env, batch, epoch_each), Error::none};
    at.out.observe(BatchRefused{at.self, id_, batch.producer_id, batch.producer_epoch, fenced});
    at.out.note(words::ProducerReplaced{.partition = name(),
                                        .producer = {batch.producer_id, batch.producer_epoch},
                                        .error = fenced});
    return {no_guard, fenced};
}

Partition::Produced Partition::append(ReplicaContext const& at, RecordBatch const& batch,
                                      std::int16_t acks, AppendOrigin origin)
{
    Produced result;
    LeaderRole const* const role = leader_role();
    if (role == nullptr) {
        result.appended.error = Error::not_leader_or_follower;
        return result;
    }
    if (acks == -1 && static_cast<std::int32_t>(role->isr.size()) < min_isr()) {
        result.appended.error = Error::not_enough_replicas;
        at.out.note(words::TooFewInSync{
            .partition = name(), .in_sync = role->isr, .min_insync_replicas = min_isr()});
        return result;
    }
    origin.verification = at.config.transaction_verification_enable;
    result.appended = log_.append_as_leader(at.env, batch, leader_epoch_, topic(),
                                            at.config.producer_id_expiration, at.out, origin);
    Log::Appended const& appended = result.appended;
    if (appended.error != Error::none && !batch.control && batch.producer_id != no_producer)
        at.out.observe(
            BatchRefused{at.self, id_, batch.producer_id, batch.producer_epoch, appended.error});
    if (appended.batch) {
        at.out.observe(RecordsAppended{at.self, id_, true, appended.batch});
    } else {
        at.out.note(words::NotAppended{.partition = name(),
                                       .producer = {batch.producer_id, batch.producer_epoch},
                                       .is_marker = batch.control,
                                       .error = appended.error,
                                       .sequence = batch.base_sequence,
                                       .expected = appended.expected_sequence,
                                       .bytes = batch.size_bytes,
                                       .is_at = appended.base_offset});
    }
    // Also after what is here already: since it was appended, fewer replicas may have come to do.
    if (appended.error == Error::none)
        result.high_watermark_changed = advance_high_watermark(at);
    return result;
}

// Kafka's checkEnoughReplicasReachOffset: the high watermark decides, and then the maximal ISR says
// whether it is enough.
Partition::AckState Partition::acknowledged(Offset required) const
{
    LeaderRole const* const role = leader_role();
    if (role == nullptr)
        return {true, Error::not_leader_or_follower};
    if (log_.high_watermark() < required)
        return {};
    if (static_cast<std::int32_t>(role->maximal_isr_size()) < min_isr())
        return {true, Error::not_enough_replicas_after_append};
    return {true, Error::none};
}

Partition::Followed Partition::on_follower_fetch(ReplicaContext const& at,
                                                 FetchRequest const& request,
                                                 FetchPartition const& wanted,
                                                 Offset leader_log_end,
                                                 BrokerEntry const* registered)
{
    Followed followed;
    auto& role = std::get<LeaderRole>(role_);
    RemoteReplica* const remote = role.find(request.replica);
    ENSURE(remote != nullptr, "only an assigned replica's position is kept");
    // KIP-903, KAFKA-15221: a life of the broker that is over says nothing about this one's log.
    if (request.replica_epoch != no_broker_epoch && registered != nullptr &&
        registered->broker_epoch > request.replica_epoch) {
        followed.error = Error::not_leader_or_follower;
        return followed;
    }
    Offset const before = remote->log_end;
    remote->on_fetch(wanted.fetch_offset, wanted.log_start_offset, leader_log_end, at.env.wall,
                     request.replica_epoch);
    if (!remote->in_maximal_isr && !role.pending)
        followed.isr_wanted = maybe_expand_isr(at, *remote);
    if (remote->log_end != before)
        followed.high_watermark = advance_high_watermark(at);
    return followed;
}

bool Partition::advance_high_watermark(ReplicaContext const& at)
{
    auto& role = std::get<LeaderRole>(role_);
    ProtocolSwitches const& switches = at.switches;
    if (switches[rule::high_watermark_stands_below_min_isr] &&
        !high_watermark_may_advance(role.isr.size(), min_isr()))
        return false;
    Offset const end = log_.end();
    // UnifiedLog.append flushes under the lock that maybeIncrementHighWatermark needs.
    Offset candidate = log_.append_awaits_flush() ? log_.recovery_point() : end;
    for (RemoteReplica const& remote : role.remotes) {
        if (remote.log_end >= candidate)
            continue;
        FollowerStanding standing{remote.log_end, switches[rule::high_watermark_by_maximal_isr]
                                                      ? remote.in_maximal_isr
                                                      : remote.in_isr};
        if (!standing.in_maximal_isr) {
            standing.caught_up =
                is_caught_up(remote, end, at.env.wall, at.config.replica_lag_time_max);
            standing.eligible =
                standing.caught_up && (!switches[rule::high_watermark_ignores_ineligible] ||
                                       ineligible(at, remote) == Ineligible::none);
        }
        if (holds_high_watermark(standing))
            candidate = remote.log_end;
    }
    Offset const before = log_.high_watermark();
    if (candidate <= before)
        return false;
    log_.set_high_watermark(candidate);
    role.advanced_from = before;
    role.advanced_at = at.env.now;
    at.out.observe(HighWatermarkAdvanced{at.self, id_, true, leader_epoch_, before, candidate});
    at.out.detail(words::HighWatermarkMoves{
        .partition = name(), .from = before, .to = candidate, .log_end = end});
    return true;
}

// Evaluated only while a fetch of that follower is handled, so what it says is fresh.
bool Partition::maybe_expand_isr(ReplicaContext const& at, RemoteReplica const& remote)
{
    auto& role = std::get<LeaderRole>(role_);
    Offset const anywhere{0};
    if (!reaches_isr_bar(remote.log_end,
                         at.switches[rule::isr_join_at_high_watermark] ? log_.high_watermark()
                                                                       : anywhere,
                         at.switches[rule::isr_join_at_epoch_start] ? role.epoch_start : anywhere))
        return false;
    Ineligible const reason = ineligible(at, remote);
    if (reason != Ineligible::none) {
        at.out.note(words::MayNotJoinIsr{.partition = name(),
                                         .broker = remote.broker,
                                         .its_end = remote.log_end,
                                         .why = to_string(reason)});
        return false;
    }
    std::vector<BrokerId> isr = role.isr;
    isr.push_back(remote.broker);
    at.out.note(words::ProposesIsr{.partition = name(),
                                   .from = role.isr,
                                   .to = isr,
                                   .joins = remote.broker,
                                   .its_end = remote.log_end,
                                   .high_watermark = log_.high_watermark(),
                                   .epoch_start = role.epoch_start});
    propose(at, IsrProposal::Kind::expand, isr);
    role.find(remote.broker)->in_maximal_isr = true;
    tell_maximal_isr(at);
    return true;
}

// Before KIP-841 a leader did not look whether who has caught up may serve.
Ineligible Partition::ineligible(ReplicaContext const& at, RemoteReplica const& remote) const
{
    Ineligible const reason = isr_ineligibility(remote, at.brokers.find(remote.broker));
    bool const serving = reason == Ineligible::fenced || reason == Ineligible::shutting_down;
    return serving && !at.switches[rule::leader_checks_eligibility] ? Ineligible::none : reason;
}

// For judges: whom the high watermark waits for from here on. As in Kafka, metadata ends a proposal
// that is in flight even when it tells nothing new (an answer was faster); the controller may still
// take the proposal, and until the leader hears of it only its being caught up holds the high
// watermark (Partition.makeLeader, updateAssignmentAndIsr).
void Partition::tell_maximal_isr(ReplicaContext const& at) const
{
    if (!at.is_listening)
        return;
    auto const& role = std::get<LeaderRole>(role_);
    MaximalIsr maximal{at.self, id_, leader_epoch_, partition_epoch_, role.maximal_isr()};
    for (RemoteReplica const& remote : role.remotes)
        if (!contains(maximal.isr, remote.broker) &&
            is_caught_up(remote, log_.end(), at.env.wall, at.config.replica_lag_time_max) &&
            ineligible(at, remote) == Ineligible::none)
            maximal.isr.push_back(remote.broker);
    at.out.observe(std::move(maximal));
}

Partition::Changed Partition::check_isr(ReplicaContext const& at)
{
    Changed changed;
    auto* const role = std::get_if<LeaderRole>(&role_);
    if (role == nullptr || role->pending || role->isr.size() <= 1)
        return changed;
    auto const stays = [&](BrokerId broker) {
        RemoteReplica const* const remote = role->find(broker);
        return broker == at.self ||
               (remote != nullptr &&
                is_caught_up(*remote, log_.end(), at.env.wall, at.config.replica_lag_time_max));
    };
    if (std::all_of(role->isr.begin(), role->isr.end(), stays))
        return changed;
    std::vector<BrokerId> isr;
    for (BrokerId const broker : role->isr) {
        if (stays(broker)) {
            isr.push_back(broker);
            continue;
        }
        RemoteReplica const* const remote = role->find(broker);
        words::FellBehind fact{.partition = name(),
                               .broker = broker,
                               .is_replica = remote != nullptr,
                               .lag_max = at.config.replica_lag_time_max,
                               .log_end = log_.end()};
        if (remote != nullptr) {
            fact.its_end = remote->log_end;
            if (remote->last_caught_up != long_ago)
                fact.caught_up_ago = at.env.wall - remote->last_caught_up;
        }
        at.out.note(fact);
    }
    at.out.note(words::ProposesIsr{.partition = name(), .from = role->isr, .to = isr});
    propose(at, IsrProposal::Kind::shrink, isr);
    changed.isr_wanted = true;
    return changed;
}

// KIP-903: every member with the life the leader has heard from; -1 when it has heard from none,
// which is safe: a crash of it moves the partition epoch. A leader reports itself recovered
// (KIP-704).
void Partition::propose(ReplicaContext const& at, IsrProposal::Kind kind,
                        std::vector<BrokerId> const& isr)
{
    auto& role = std::get<LeaderRole>(role_);
    IsrProposal& proposal = role.pending.emplace();
    proposal.kind = kind;
    proposal.number = ++proposals_;
    proposal.sent.partition = id_;
    proposal.sent.leader_epoch = leader_epoch_;
    proposal.sent.partition_epoch = partition_epoch_;
    for (BrokerId const broker : isr) {
        IsrMember member{broker, no_broker_epoch};
        RemoteReplica const* const remote = role.find(broker);
        if (broker == at.self)
            member.broker_epoch = at.broker_epoch;
        else if (remote != nullptr && remote->broker_epoch != unheard_broker_epoch)
            member.broker_epoch = remote->broker_epoch;
        proposal.sent.new_isr.push_back(member);
    }
}

void Partition::withdraw_proposal(ReplicaContext const& at)
{
    auto* const role = std::get_if<LeaderRole>(&role_);
    if (role == nullptr)
        return;
    role->pending.reset();
    for (RemoteReplica& remote : role->remotes)
        remote.in_maximal_isr = remote.in_isr;
    tell_maximal_isr(at);
}

Partition::Decided Partition::on_alter_partition(ReplicaContext const& at, std::uint64_t number,
                                                 AlterPartitionPartitionResponse const& response)
{
    Decided decided;
    auto* const role = std::get_if<LeaderRole>(&role_);
    if (role == nullptr || !role->pending)
        return decided;
    if (role->pending->number != number)
        return decided;
    if (response.error != Error::none) {
        AfterRefusal const after = after_refusal(response.error);
        using Then = words::IsrChangeRefused::Then;
        if (at.out.listening())
            at.out.note(words::IsrChangeRefused{
                .partition = name(),
                .isr = members(role->pending->sent),
                .partition_epoch = role->pending->sent.partition_epoch,
                .error = response.error,
                .then = after == AfterRefusal::revert         ? Then::stays
                        : after == AfterRefusal::stay_pending ? Then::waits_for_metadata
                                                              : Then::proposes_again});
        if (after == AfterRefusal::revert)
            withdraw_proposal(at);
        decided.resend = after == AfterRefusal::resend;
        return decided;
    }
    // KAFKA-12751: an equal partition epoch completes the proposal too; it changed nothing.
    if (response.leader_epoch != leader_epoch_ || response.partition_epoch < partition_epoch_)
        return decided;
    if (response.partition_epoch == partition_epoch_ &&
        !at.switches[rule::equal_epoch_completes_isr_change])
        return decided;
    partition_epoch_ = response.partition_epoch;
    commit_isr(at, response.isr, true);
    tell_maximal_isr(at);
    at.out.note(words::IsrChangeTaken{
        .partition = name(), .isr = role->isr, .partition_epoch = partition_epoch_});
    if (at.switches[rule::high_watermark_after_isr_change])
        decided.high_watermark = advance_high_watermark(at);  // KAFKA-13091
    return decided;
}

void Partition::end_of_epoch(ReplicaContext const& at, OffsetForLeaderPartition const& wanted,
                             EpochEndOffset& answer) const
{
    answer.error = check_epoch(wanted.current_leader_epoch);
    if (answer.error == Error::none && leader_role() == nullptr)
        answer.error = Error::not_leader_or_follower;
    if (answer.error != Error::none)
        return;
    if (at.switches.truncation == Truncation::kip_101) {
        answer.end_offset = log_.epochs().end_offset_kip_101(wanted.leader_epoch, log_.end());
    } else {
        EpochAndOffset const end = log_.end_offset_for(wanted.leader_epoch);
        answer.leader_epoch = end.epoch;
        answer.end_offset = end.end_offset;
    }
    at.out.note(words::EndOfEpochTold{.partition = name(),
                                      .asked = wanted.leader_epoch,
                                      .answer = {answer.leader_epoch, answer.end_offset},
                                      .log_end = log_.end(),
                                      .epoch = leader_epoch_});
}

}  // namespace odradek::kafka
