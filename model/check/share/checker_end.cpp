// The checks of share groups at the end of a run.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/protocol/transaction_state.h"
#include "model/check/share/checker.h"

namespace odradek::kafka::share_check {

namespace {

using namespace sim::literals;

// Our choice: a group with work receives records in every fetch, and the default fetch.max.wait.ms
// is a quarter of this.
constexpr sim::Duration recent_activity = 2_s;

// The longest that a healthy group can be idle: until a lock or a dead member's session expires, or
// a request times out.
sim::Duration longest_wait(ShareGroupConfig const& config)
{
    constexpr sim::Duration request_timeout = 30_s;  // The default of request.timeout.ms.
    constexpr sim::Duration margin = 5_s;            // Our choice, for the next fetch.
    return margin + std::max({request_timeout, config.share_record_lock_duration,
                              config.share_session_timeout + 2 * config.share_heartbeat_interval});
}

bool subscribes_to(Member const& member, std::string const& topic)
{
    return member.started != sim::Instant::never() &&
           std::find(member.topics.begin(), member.topics.end(), topic) != member.topics.end();
}

std::string idle_reason(PartitionChecks const& checks, Names const& names)
{
    if (names.topic_id(std::string{consumer_offsets_topic_name}) == metadata_topic)
        return "__consumer_offsets does not exist; check offsets.topic.replication.factor";
    if (names.topic_id(std::string{share_state_topic_name}) == metadata_topic)
        return "__share_group_state does not exist; check "
               "share.coordinator.state.topic.replication.factor";
    return checks.stored.state() == nullptr ? "the partition's share state was never initialized"
                                            : "its members receive nothing";
}

// Retention can delete the whole backlog of a stalled group, which leaves no record unfinished.
void check_deleted_backlog(Scope const& scope, PartitionChecks& checks, bool has_members,
                           sim::Instant healed)
{
    std::vector<FinalRange> const& ranges = checks.account.final_ranges();
    if (ranges.empty() || ranges.back().fate != Fate::deleted)
        return;
    std::optional<check::Proof> stall;
    if (!has_members)
        stall = checks.deadlock_at_exit;
    for (auto const& [instance, leader] : checks.leaders)
        if (std::optional<check::Proof> const deadlock = leader.checker.deadlock();
            has_members && deadlock &&
            std::max(deadlock->at.time, healed) + deadlock_timeout <= scope.now.time)
            stall = deadlock;
    if (!stall)
        return;
    checks.backlog = Backlog::stalled;
    checks.backlog_reason = stall->what;
    scope.violated(law("share-group-drains"), ranges.back().records,
                   "the group stalled, and its remaining records were deleted: " + stall->what,
                   {*stall});
}

}  // namespace

void Checker::finish(check::ClusterEnd const& end, Names const& names, check::Verdicts& verdicts)
{
    if (members_.empty() && partitions_.empty())
        return;
    for (check::PartitionEnd const& partition : end.partitions) {
        std::string const topic = names.topic(partition.partition.topic);
        for (auto const& [client, member] : members_)
            if (subscribes_to(member, topic))
                partitions_.try_emplace({member.group, partition.partition});
        if (check::ReplicaEnd const* const leader =
                end.replica(partition.partition, partition.leader))
            logs_[partition.partition].on_final_log(*leader);
    }
    for (auto const& [key, checks] : partitions_)
        finish_partition({key, {{end.time}}, names, verdicts}, end);
    std::set<std::string> checked;
    if (view_ == View::from_outside)
        for (auto const& [key, checks] : partitions_)
            if (checks.account.count(Fate::rejected) + checks.account.count(Fate::exhausted) > 0 &&
                checked.insert(key.group).second)
                check_dead_letters({key, {{end.time}}, names, verdicts});
}

void Checker::finish_partition(Reporter const& reporter, check::ClusterEnd const& end)
{
    TopicPartition const id = reporter.key.partition;
    PartitionChecks& checks = partitions_.at(reporter.key);
    Scope const scope = scope_of(reporter);
    sim::Instant const healed = end.time - end.settled_for;
    std::vector<Member const*> subscribers;
    bool working = checks.last_delivery && checks.last_delivery.time + recent_activity > end.time;
    bool polling = false;
    for (auto const& [client, member] : members_) {
        if (member.group != reporter.key.group ||
            !subscribes_to(member, reporter.names.topic(id.topic)))
            continue;
        member.check_outcomes(reporter, client, healed);
        if (member.running || !member.fatal_error.empty())
            subscribers.push_back(&member);
        polling |= member.running;
        working |= member.running && member.unacknowledged > 0 && member.partitions.contains(id);
    }
    check::ReplicaEnd deleted;
    deleted.last_stable_offset = max_offset;
    check::ReplicaEnd const* leader = deleted_topics_.contains(id.topic) ? &deleted : nullptr;
    for (check::PartitionEnd const& partition : end.partitions)
        if (partition.partition == id)
            leader = end.replica(id, partition.leader);
    checks.account.finish(scope, leader, polling && !working, end);
    for (auto const& [instance, entry] : checks.leaders)
        entry.checker.finish(scope, healed);
    if (!subscribers.empty())
        reporter.verdicts.exercised(law("share-group-drains"));
    if (checks.account.count(Fate::unfinished) == 0) {
        if (leader != nullptr)
            check_deleted_backlog(scope, checks, !subscribers.empty(), healed);
        return;
    }
    checks.backlog = subscribers.empty() ? Backlog::no_member
                     : working           ? Backlog::in_progress
                                         : Backlog::undecided;
    checks.backlog_reason = subscribers.empty() ? "no member is running"
                            : working           ? "its members are still working"
                            : leader == nullptr ? "the partition has no leader"
                                                : idle_reason(checks, reporter.names);
    if (leader == nullptr)
        return;
    if (!subscribers.empty())
        return check_drained(scope, subscribers, healed);
    if (checks.deadlock_at_exit) {
        checks.backlog = Backlog::stalled;
        checks.backlog_reason = checks.deadlock_at_exit->what;
        scope.violated(law("share-group-drains"), checks.account.count(Fate::unfinished),
                       "the group was stalled until its last member left: " + checks.backlog_reason,
                       {*checks.deadlock_at_exit});
    }
}

void Checker::check_drained(Scope const& scope, std::vector<Member const*> const& subscribers,
                            sim::Instant healed)
{
    PartitionChecks& checks = partitions_.at(scope.key);
    sim::Instant idle_since = healed;
    bool all_failed = true;
    for (Member const* const member : subscribers) {
        idle_since =
            std::max(idle_since, member->unacknowledged > 0 ? scope.now.time : member->active);
        all_failed &= !member->fatal_error.empty();
    }
    bool stalled = all_failed || idle_since + longest_wait(scope.config) <= scope.now.time;
    if (all_failed)
        checks.backlog_reason = "its members failed with " + subscribers.front()->fatal_error;
    std::vector<check::Proof> proofs{
        {checks.last_delivery, "a member receives records of the partition for the last time"}};
    for (auto const& [instance, leader] : checks.leaders)
        if (std::optional<check::Proof> const deadlock = leader.checker.deadlock();
            deadlock && std::max(deadlock->at.time, healed) + deadlock_timeout <= scope.now.time) {
            stalled = true;
            checks.backlog_reason = deadlock->what;
            proofs.push_back(*deadlock);
        }
    if (!stalled)
        return;
    checks.backlog = Backlog::stalled;
    std::vector<FinalRange> const& ranges = checks.account.final_ranges();
    auto const first = std::find_if(ranges.begin(), ranges.end(), [](FinalRange const& range) {
        return range.fate == Fate::unfinished;
    });
    scope.violated(
        law("share-group-drains"), checks.account.count(Fate::unfinished),
        fmt::format("the group is stalled at offset {}, {} after all faults were healed: {}",
                    first->begin.value, check::to_ms(scope.now.time - healed),
                    checks.backlog_reason),
        std::move(proofs));
}

// Without the leader's observations, only the totals can be compared.
void Checker::check_dead_letters(Reporter const& reporter)
{
    Group const& settings = group(reporter.key.group);
    std::string const& topic = settings.config.errors_deadletterqueue_topic_name;
    if (topic.empty() || !settings.has_fixed_dead_letter_topic)
        return;
    std::int64_t expected = 0;
    for (auto const& [key, checks] : partitions_)
        if (key.group == reporter.key.group && checks.backlog != Backlog::in_progress)
            expected +=
                checks.account.count(Fate::rejected) + checks.account.count(Fate::exhausted);
    std::int64_t const written = dead_letters(reporter.key.group, reporter.names);
    reporter.verdicts.exercised(law("share-dead-letter-written"));
    if (written < expected)
        reporter.violated(
            law("share-dead-letter-written"), expected - written,
            fmt::format("{} records were rejected or reached the delivery limit, but {} has {}",
                        expected, topic, written));
}

}  // namespace odradek::kafka::share_check
