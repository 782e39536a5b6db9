// What the controller does by itself: sessions that run out, no-ops, elections that became
// possible.
#include <algorithm>

#include "model/base/switches/rules/changes.h"
#include "model/base/switches/rules/controller.h"
#include "model/base/words/controller.h"
#include "model/base/words/migration.h"
#include "model/kafka/controller/controller.h"
#include "model/kafka/controller/elections.h"

namespace odradek::kafka {

using namespace sim::literals;

namespace {

// What is to go on at once lets others in between (PeriodicTask.DEFAULT_IMMEDIATE_PERIOD_NS).
constexpr Duration at_once = 10_ms;
// PeriodicTaskControlManager.nextDelayTimeNs
constexpr Duration after_failed_task = 5_min;

}  // namespace

Timer const Controller::bootstrap_timer = timer(TimerKind::metadata_idle, 1);

void Controller::on_timer(Env const& env, Timer which, Out& out)
{
    if (!active_)
        return;
    switch (static_cast<TimerKind>(which.kind)) {
    case TimerKind::session_expiry:
        return on_session_check(env, out);
    case TimerKind::metadata_idle:
        if (which == bootstrap_timer)
            return bootstrap(env, out);
        append(env, {NoOpRecord{}}, out);
        return arm_no_op(out);
    case TimerKind::unclean_election:
    case TimerKind::preferred_election:
        return on_elections(env, static_cast<TimerKind>(which.kind), out);
    default:
        return;
    }
}

// A standby decides nothing by itself.
void Controller::cancel_timers(Out& out)
{
    for (TimerKind const kind : {TimerKind::session_expiry, TimerKind::metadata_idle,
                                 TimerKind::unclean_election, TimerKind::preferred_election})
        out.cancel(timer(kind));
    out.cancel(bootstrap_timer);
    session_timer_armed_ = unclean_armed_ = preferred_armed_ = false;
}

Duration Controller::session_check_interval() const
{
    return std::max(1_ms, config_.broker_session_timeout / 8);
}

// The timer may come before anybody's session is over (heartbeats came meanwhile), never after the
// check that Kafka would make: since 4.0 every eighth of the session timeout, before that exactly
// in time.
void Controller::arm_session_check(Env const& env, Out& out)
{
    if (session_timer_armed_)
        return;
    Instant due = sessions_.next_expiry();
    if (due == Instant::never())
        return;
    if (switches_[rule::controller_looks_at_the_beat]) {
        Duration const period = session_check_interval();
        std::int64_t const checks =
            due > session_beat_ ? (due - session_beat_ + period - 1_ns) / period : 0;
        due = session_beat_ + period * checks;
    }
    session_timer_armed_ = true;
    out.arm(timer(TimerKind::session_expiry), due - env.now);
}

// The first controller of a cluster writes down what it begins with. Unlike Kafka, a moment after
// it took over: by then the records of the quorum itself are behind it.
void Controller::bootstrap(Env const& env, Out& out)
{
    if (image_.in_transaction()) {
        out.note(words::CopyAborted{});
        append(env, {AbortTransactionRecord{"Controller failover"}}, out);
        // Unlike Kafka, where who was unfenced in the transaction is fenced again and stays so:
        // its heartbeats count as those of an unfenced broker (ClusterControlManager.activate).
        for (BrokerRegistration const& broker : image_.brokers())
            sessions_.touch(broker.id, broker.epoch, broker.fenced, no_offset, env.now);
    }
    if (completes_migration()) {
        out.note(words::MigrationCompleted{});
        append(env, {ZkMigrationStateRecord{ZkMigrationState::post_migration}}, out);
    }
    if (!image_.features().empty())
        return;
    std::vector<MetadataRecord> records = bootstrap_records(view(), options_.features, out);
    if (options_.zookeeper_migration)
        records.emplace_back(ZkMigrationStateRecord{ZkMigrationState::pre_migration});
    records.insert(records.end(), options_.restored_records.begin(),
                   options_.restored_records.end());
    append(env, std::move(records), out);
}

// One broker at a time: the next one is decided on what this one left behind (KAFKA-13173).
void Controller::on_session_check(Env const& env, Out& out)
{
    session_timer_armed_ = false;
    std::vector<Sessions::Contact> silent = sessions_.all_stale(env.now);
    if (switches_[rule::one_broker_fenced_per_event] && silent.size() > 1) {
        // BrokerHeartbeatTracker takes them in hash order, which depends on the broker epochs.
        static constexpr sim::Site site("controller.fencing-order");
        if (switches_[rule::session_of_each_life])
            silent.front() = silent[env.below(site, silent.size())];
        silent.resize(1);
    }
    if (!silent.empty())
        session_beat_ = env.now + at_once;
    std::vector<MetadataRecord> records;
    for (Sessions::Contact const& contact : silent) {
        sessions_.forget(contact);
        BrokerRegistration const* const known = image_.broker(contact.broker);
        if (known == nullptr || known->epoch != contact.epoch)
            continue;  // Of a life that is over.
        // Who has stopped in order is fenced already, and is fenced again.
        out.note(words::SessionOver{.broker = contact.broker,
                                    .was_fenced = known->fenced,
                                    .silent = env.now - contact.at,
                                    .session = config_.broker_session_timeout});
        fence_broker(view(), contact.broker, records, out);
        sessions_.fence(contact.broker);
    }
    if (!records.empty())
        append(env, std::move(records), out);
    arm_session_check(env, out);
}

void Controller::arm_no_op(Out& out)
{
    if (config_.metadata_max_idle_interval.ns > 0)
        out.arm(timer(TimerKind::metadata_idle), config_.metadata_max_idle_interval);
}

// Leaders that the controller may choose by itself: unclean ones for partitions that nobody leads,
// and the first replica where another one leads. Since 4.0 it looks for them all the time; before,
// so long after there was the first such partition. Source: PeriodicTaskControlManager;
// QuorumController.maybeScheduleNextElectUncleanLeaders, maybeScheduleNextBalancePartitionLeaders.
void Controller::arm_elections(Out& out)
{
    if (is_pre_migration())
        return;
    bool const always = switches_[rule::controller_looks_at_the_beat];
    auto const arm = [&](TimerKind kind, bool& armed, bool wanted, Duration interval) {
        if (armed || interval.ns <= 0 || !(always || wanted))
            return;
        armed = true;
        out.arm(timer(kind), interval);
    };
    arm(TimerKind::unclean_election, unclean_armed_, !image_.leaderless().empty(),
        options_.unclean_election_interval);
    arm(TimerKind::preferred_election, preferred_armed_, !image_.imbalanced().empty(),
        options_.leader_imbalance_check_interval);
}

void Controller::on_elections(Env const& env, TimerKind kind, Out& out)
{
    bool const unclean = kind == TimerKind::unclean_election;
    bool& armed = unclean ? unclean_armed_ : preferred_armed_;
    std::vector<MetadataRecord> records;
    try {
        records = unclean ? elect_unclean_leaders(view(), options_.elections_max, out)
                          : elect_preferred_leaders(view(), options_.elections_max, out);
    } catch (CandidateIsNoReplica const& failure) {
        // A periodic task fails for all partitions, but the controller stays active.
        out.note(words::ElectionThrows{named(image_, failure.partition), failure.candidate});
        return out.arm(timer(kind), after_failed_task);
    }
    bool const more = static_cast<int>(records.size()) >= options_.elections_max;
    if (more)
        out.arm(timer(kind), at_once);
    armed = more;
    if (!records.empty())
        append(env, std::move(records), out);
    arm_elections(out);
}

}  // namespace odradek::kafka
