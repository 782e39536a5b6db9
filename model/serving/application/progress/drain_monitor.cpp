#include "model/serving/application/progress/drain_monitor.h"

#include <algorithm>

namespace odradek::kafka::serving {

namespace {

// Our choice: the default auto.commit.interval.ms, within which finished work becomes visible.
constexpr sim::Duration drain_quiet_time{5'000'000'000};
// librdkafka's reconnect.backoff.max.ms.
constexpr sim::Duration drain_retry_backoff{10'000'000'000};
// This exceeds the default request timeouts of the clients (at most 60 s), plus their backoffs.
constexpr sim::Duration drain_retry_time{90'000'000'000};
// This exceeds the default max.poll.interval.ms, after which a hung member stops its heartbeats, by
// more than consumer_grace_period.
constexpr sim::Duration drain_poll_timeout{350'000'000'000};

// Until the returned time, a process may still join a group, or cause a rebalance by its absence.
sim::Instant membership_settles_at(ConsumingProcess const& process)
{
    if (!process.ended)
        return process.first_request ? *process.first_request + drain_retry_backoff
                                     : process.started + drain_retry_time;
    sim::Instant time = *process.ended;
    for (auto const& [name, use] : process.groups)
        if (use.has_joined && !use.left)
            time = std::max(time, *process.ended + use.session_timeout);
    return time;
}

bool has_pending_rebalance(DrainMonitor::Context const& context)
{
    for (auto const& [name, group] : context.consumption.groups())
        for (check::GroupsEnd const& shard : context.cluster.groups)
            if (!group.workloads.empty() &&
                (shard.rebalancing.contains(name) || shard.awaiting_expiry.contains(name)))
                return true;
    return false;
}

// The work that remains in the logs. Each time is that of the oldest such record.
struct RemainingWork {
    sim::Instant unfetched{sim::Instant::never()};  // Or not readable yet.
    sim::Instant uncommitted{sim::Instant::never()};
    bool inputs_are_committed{true};
    bool has_commits{false};
    bool may_be_stuck{false};
    bool member_may_hang{false};

    explicit RemainingWork(DrainMonitor::Context const& context)
    {
        ReadableRecords const& records = context.consumption.records();
        unfetched = records.oldest_unstable();
        std::set<TopicPartition> committed;
        std::set<TopicPartition> lagging;
        for (GroupBacklog const& backlog : group_backlogs(context.consumption)) {
            uncommitted = std::min(uncommitted, backlog.uncommitted.first_appended);
            has_commits |= backlog.group->commits;
            if (backlog.uncommitted.count == 0) {
                committed.insert(backlog.partition);
            } else if (backlog.is_consumed()) {
                lagging.insert(backlog.partition);
                unfetched = std::min(unfetched, backlog.unfetched.first_appended);
                may_be_stuck |= backlog.commits_have_stopped;
                member_may_hang |= backlog.has_members && backlog.group->commits;
            }
        }
        inputs_are_committed = lagging.empty();
        KnownPartitions const& known = context.consumption.partitions();
        for (std::string const& topic : context.outputs.input_topics)
            for (std::int32_t i = 0; auto const partition = known.find(topic, i); ++i)
                inputs_are_committed &= committed.contains(*partition) ||
                                        records.select(*partition, Offset{0}).count == 0;
    }
};

}  // namespace

void DrainMonitor::on_write(ObserverContext const& context, bool expects_response)
{
    last_writes_[context.origin.client] = context.now;
    if (expects_response)
        writes_in_flight_[context.origin.connection].push_back(context.now);
}

void DrainMonitor::on_write_response(ObserverContext const& context, bool has_failed)
{
    if (auto& writes = writes_in_flight_[context.origin.connection]; !writes.empty())
        writes.pop_front();
    if (has_failed)
        last_failed_write_ = context.now;
}

void DrainMonitor::on_closed(ObserverContext const& context)
{
    if (auto const writes = writes_in_flight_.extract(context.origin.connection);
        writes && !writes.mapped().empty())
        last_failed_write_ = context.now;
}

// The result is in the future while a disturbance is expected.
sim::Instant DrainMonitor::last_disturbance(Context const& context) const
{
    sim::Instant last = std::max({context.not_before, last_failed_write_ + drain_retry_backoff,
                                  context.consumption.records().healthy_since()});
    for (auto const& [connection, writes] : writes_in_flight_)
        if (!writes.empty() && writes.front() + drain_quiet_time <= context.now)
            last = std::max(last, writes.front() + drain_retry_time);
    for (ConsumingProcess const& process : context.consumption.processes())
        last = std::max(last, membership_settles_at(process));
    for (auto const& [name, group] : context.consumption.groups())
        if (!group.workloads.empty())
            last = std::max(last, group.state_changed);
    return last;
}

bool DrainMonitor::has_caught_up(Context const& context) const
{
    using State = ExpectedOutputs::State;
    sim::Instant const now = context.now;
    sim::Instant const disturbed_at = last_disturbance(context);
    if (disturbed_at + drain_quiet_time > now || has_pending_rebalance(context))
        return false;
    RemainingWork const work(context);
    State const outputs = context.outputs.state;
    if (work.may_be_stuck || (outputs == State::missing &&
                              (!work.inputs_are_committed || context.outputs.may_come_late)))
        return false;

    // A source is an instance that only writes. It need not ever stop.
    sim::Instant last_activity =
        std::max({disturbed_at, context.consumption.last_activity(), context.outputs.last_line});
    sim::Instant last_source_write{};
    for (auto const& [client, time] : last_writes_) {
        bool const is_source = context.consumption.process_of(client)->readings.empty();
        sim::Instant& latest = is_source ? last_source_write : last_activity;
        latest = std::max(latest, time);
    }
    sim::Duration required_quiet_time = consumer_grace_period;
    if (outputs == State::missing)
        required_quiet_time = drain_retry_time;
    else if (outputs == State::undeclared && work.member_may_hang)
        required_quiet_time = drain_poll_timeout;
    else if (work.uncommitted == sim::Instant::never() &&
             (outputs == State::complete || work.has_commits))
        required_quiet_time = drain_quiet_time;
    if (work.unfetched == sim::Instant::never() && last_activity + required_quiet_time <= now)
        return true;

    // With endless input the programs are never quiet, and it is enough that they keep up.
    bool const may_stop_busy =
        outputs == State::complete ||
        (outputs == State::undeclared && last_source_write + consumer_grace_period > now);
    sim::Instant const oldest =
        work.has_commits ? std::min(work.unfetched, work.uncommitted) : work.unfetched;
    return may_stop_busy && disturbed_at + drain_retry_time <= now &&
           oldest + consumer_grace_period > now;
}

}  // namespace odradek::kafka::serving
