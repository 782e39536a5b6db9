#include "model/serving/application/progress/group_backlog.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka::serving {

namespace {

// A member is responsible for whole topics, including partitions that it has not discovered yet.
std::set<TopicPartition> consumed_partitions(ConsumingProcess const& process,
                                             ConsumingProcess::GroupUse const& use,
                                             KnownPartitions const& known)
{
    std::set<TopicPartition> partitions;
    for (std::string const& topic : use.topics)
        for (std::int32_t i = 0; auto const partition = known.find(topic, i); ++i)
            partitions.insert(*partition);
    if (!use.has_joined)
        for (TopicPartition const partition : use.partitions)
            if (process.readings.contains(partition))
                partitions.insert(partition);
    return partitions;
}

// Combines the processes that consume one partition for one group. See GroupBacklog for the fields.
struct PartitionConsumers {
    Offset position{0};
    sim::Instant consumed_until{};
    sim::Instant last_progress{};
    sim::Instant last_write{};
    sim::Instant left{};
    sim::Instant oldest_heartbeat{sim::Instant::never()};
    sim::Duration fetched_without_commit{};
    bool has_members{false};

    void add(ConsumingProcess const& process, ConsumingProcess::GroupUse const& use,
             TopicPartition partition, ConsumingProcess const& latest_of_instance)
    {
        auto const known = process.readings.find(partition);
        auto const reading =
            known != process.readings.end() ? known->second : ConsumingProcess::Reading{};
        last_progress = std::max({last_progress, reading.advanced, process.worked_on_backlog});
        has_members |= use.has_joined;
        // A restarted instance is responsible for its earlier groups until it uses any group.
        if (!latest_of_instance.ended && latest_of_instance.groups.empty()) {
            consumed_until = sim::Instant::never();
            last_progress = std::max(last_progress, latest_of_instance.started);
        }
        if (process.ended)
            return;
        last_write = std::max(last_write, process.last_write);
        left = std::max(left, use.left.value_or(left));
        if (!use.left)
            oldest_heartbeat = std::min(oldest_heartbeat, use.last_heartbeat);
        position = std::max(position, reading.position);
        consumed_until = std::max(consumed_until, use.left.value_or(sim::Instant::never()));
        if (process.owes_commit_since)
            fetched_without_commit =
                std::max(fetched_without_commit, reading.advanced - *process.owes_commit_since);
    }
};

ConsumingGroup::Partition const& commits_of_backlog(GroupBacklog const& backlog)
{
    static ConsumingGroup::Partition const none;
    auto const known = backlog.group->partitions.find(backlog.partition);
    return known != backlog.group->partitions.end() ? known->second : none;
}

void measure_backlog(GroupBacklog& backlog, PartitionConsumers const& consumers,
                     ReadableRecords const& records)
{
    ConsumingGroup::Partition const& state = commits_of_backlog(backlog);
    Offset const committed = state.committed.value_or(Offset{0});
    backlog.uncommitted = records.select(backlog.partition, committed);
    backlog.unfetched = records.select(backlog.partition, std::max(committed, consumers.position));
    backlog.consumed_until = consumers.consumed_until;
    backlog.left = consumers.left;
    backlog.oldest_heartbeat = consumers.oldest_heartbeat;
    backlog.has_members = consumers.has_members;
    backlog.last_write = consumers.last_write;
    backlog.last_progress =
        std::max({consumers.last_progress, state.advanced, backlog.group->worked_on_backlog});
    if (state.advances == 0)
        return;
    backlog.commit_interval = (state.advanced - state.first_appended) / state.advances;
    // Commits have stopped if they were regular, and the consumers have since fetched for more than
    // three times the usual time and records. Some group members commit only when they rebalance,
    // so members need more commits to show a pattern. The three numbers are our choices.
    constexpr int unusual_factor = 3;
    constexpr int min_member_commits = 10;
    constexpr int min_other_commits = 3;
    backlog.commits_have_stopped =
        state.advances >= (consumers.has_members ? min_member_commits : min_other_commits) &&
        consumers.fetched_without_commit >
            std::max(consumer_grace_period, unusual_factor * backlog.commit_interval) &&
        backlog.uncommitted.count > unusual_factor * state.advanced_records / state.advances;
}

struct StallSymptom {
    std::string text{};       // Empty if the backlog is consistent with a correct consumer.
    bool may_be_slow{false};  // The consumer may still be processing its last fetch.
    bool may_be_paused{false};
};

StallSymptom symptom_of_stall(GroupBacklog const& backlog, sim::Instant stalled_since,
                              sim::Duration limit, sim::Instant now)
{
    ConsumingGroup::Partition const& state = commits_of_backlog(backlog);
    auto const recurs = [&](RecentTimes const& times) {
        return times.all_after(now - limit) && times.last() > now - limit / 2;
    };
    if (stalled_since + limit > now)
        return {};
    if (recurs(backlog.group->rebalances))
        return {"it keeps rebalancing"};
    if (recurs(state.commit_attempts))
        return {"its commits keep failing or aborting"};
    if (recurs(state.refetches))
        return {"it keeps fetching the same records"};
    // A consumer whose handler hangs leaves its group after max.poll.interval.ms.
    sim::Instant const until = std::min(now, backlog.consumed_until);
    if (std::max(stalled_since, backlog.unfetched.first_appended) + limit <= until)
        return {backlog.group->is_rebalancing
                    ? "its rebalance does not finish"
                    : fmt::format("no running instance has fetched offset {}; its handler may "
                                  "hang, or it may have paused the partition",
                                  backlog.unfetched.first.value),
                backlog.last_write + limit / 2 > now, !backlog.group->is_rebalancing};
    if (backlog.commits_have_stopped && stalled_since + limit <= until)
        return {fmt::format("its commits stopped at {}, although it went on fetching",
                            to_string(state.advanced))};
    return {};
}

// A client prefetches for a hung handler, and leaves the group after max.poll.interval.ms. A
// program that closes its consumer would have committed.
StallSymptom symptom_of_hang(GroupBacklog const& backlog, sim::Instant now)
{
    sim::Instant const waiting =
        std::max(commits_of_backlog(backlog).advanced, backlog.uncommitted.first_appended);
    // A static member, or librdkafka with KIP-848, only stops its heartbeats.
    bool const is_silent = backlog.oldest_heartbeat <= now - consumer_grace_period;
    sim::Instant const left =
        is_silent ? std::max(backlog.left, backlog.oldest_heartbeat) : backlog.left;
    if (!backlog.group->commits || left + consumer_grace_period > now ||
        waiting + std::max(consumer_grace_period, 2 * backlog.commit_interval) > left)
        return {};
    return {fmt::format("a member left the group at {} without committing or exiting, as it does "
                        "when its handler exceeds max.poll.interval.ms",
                        check::to_ms(left - sim::Instant{})),
            backlog.last_write + consumer_grace_period > now};
}

}  // namespace

std::vector<GroupBacklog> group_backlogs(Consumption const& consumption)
{
    std::map<std::pair<std::string, TopicPartition>, PartitionConsumers> all;
    for (ConsumingProcess const& process : consumption.processes())
        for (auto const& [name, use] : process.groups)
            for (auto const partition : consumed_partitions(process, use, consumption.partitions()))
                all[{name, partition}].add(process, use, partition,
                                           *consumption.process_of(process.client));
    std::vector<GroupBacklog> backlogs;
    for (auto const& [key, consumers] : all) {
        auto const& [name, group] = *consumption.groups().find(key.first);
        if (group.has_simulated_members || consumption.is_changelog(group, key.second.topic))
            continue;
        backlogs.push_back({&name, &group, key.second});
        measure_backlog(backlogs.back(), consumers, consumption.records());
    }
    return backlogs;
}

std::string check_stuck_groups(Consumption const& consumption, sim::Instant drain_start,
                               FlowProgress flows, ObserverContext const& context,
                               Findings& findings)
{
    std::string unexplained;
    sim::Instant const now = context.now;
    for (GroupBacklog& backlog : group_backlogs(consumption)) {
        backlog.last_write = std::max(backlog.last_write, flows.last_output_line);
        bool const commits = backlog.group->commits;
        findings.verdicts.exercised(law("group-stuck"), commits ? 1 : 0);
        if (backlog.uncommitted.count == 0)
            continue;
        std::string const group = sim::one_line(*backlog.name);
        auto const& waiting = commits ? backlog.uncommitted : backlog.unfetched;
        std::string const lag =
            fmt::format("group {} has a lag of {} in {}", group,
                        waiting.count != 0 ? waiting.count : backlog.uncommitted.count,
                        context.names.partition(backlog.partition));
        sim::Duration const limit =
            std::max({consumer_grace_period, (now - drain_start) / 2, 2 * backlog.commit_interval});
        sim::Instant const stalled_since =
            std::max({drain_start, backlog.last_progress, backlog.uncommitted.first_appended});
        StallSymptom symptom = symptom_of_stall(backlog, stalled_since, limit, now);
        // A program may keep its state, or its delayed work, in a topic that it has paused.
        if (symptom.may_be_paused && flows.is_complete &&
            consumption.is_written_by(*backlog.group, backlog.partition.topic))
            symptom = {};
        if (symptom.text.empty() && stalled_since + consumer_grace_period <= now)
            symptom = symptom_of_hang(backlog, now);
        std::string const stall =
            fmt::format("{} and made no progress in the last {} of the drain phase: {}", lag,
                        check::to_ms(now - stalled_since), symptom.text);
        if (symptom.text.empty()) {
            if (waiting.count != 0)
                findings.notice(
                    "group-lag-remains", group,
                    lag + " at the end of the drain phase, but was not shown to be stuck");
        } else if (consumption.records().healthy_since() + limit > now) {
            unexplained = stall + "; the cluster had not recovered either";
        } else if (!commits) {
            unexplained = stall + "; it never tried to commit, so this may be intended";
        } else if (symptom.may_be_slow) {
            unexplained = stall + "; it still writes outputs, so try a longer application.drain";
        } else {
            findings.verdicts.violated(
                law("group-stuck"),
                concerning({.group = *backlog.name},
                           check::violation_of(
                               backlog.partition, {now, 0}, 1, stall,
                               {{{backlog.last_progress, 0}, "the group last makes progress"}})));
        }
    }
    return unexplained;
}

}  // namespace odradek::kafka::serving
