#include "model/client/membership/commit_request_manager.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/client/membership/coordinator_request_manager.h"
#include "model/client/membership/group_membership.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site commit_site("consumer.commit-backoff");
constexpr sim::Site fetch_site("consumer.offset-fetch-backoff");

// The errors that Kafka treats as a RetriableException.
bool is_retriable_commit(Error error)
{
    switch (error) {
    case Error::network_exception:
    case Error::request_timed_out:
    case Error::coordinator_load_in_progress:
    case Error::coordinator_not_available:
    case Error::not_coordinator:
    case Error::unknown_topic_or_partition:
        return true;
    default:
        return false;
    }
}

}  // namespace

// -- Auto-commit --------------------------------------------------------------------------------
bool CommitRequestManager::maybe_auto_commit(GroupTurn const& at)
{
    if (!at.config.enable_auto_commit || at.env.now < auto_commit_at_)
        return false;
    // KIP-848 allows one auto-commit in flight (CommitRequestManager.maybeAutoCommitAsync).
    if (at.config.consumer_protocol && at.coordinator.commits_by_itself())
        return false;
    begin_interval(at);
    std::vector<OffsetCommitPartition> offsets = at.consumer.consumed();
    if (offsets.empty())
        return false;
    if (!send(at, {.offsets = std::move(offsets), .automatic = true}))
        auto_commit_at_ = at.env.now + at.config.retry_backoff;
    return true;
}

void CommitRequestManager::begin_interval(GroupTurn const& at)
{
    if (at.config.enable_auto_commit)
        auto_commit_at_ = at.env.now + at.config.auto_commit_interval;
}

// -- Commits by the application -----------------------------------------------------------------
void CommitRequestManager::commit_sync(GroupTurn const& at,
                                       std::vector<OffsetCommitPartition> offsets)
{
    if (offsets.empty()) {
        sync_.state = Sync::done;
        return;
    }
    sync_ = {Sync::under_way, std::move(offsets), at.env.now + at.config.default_api_timeout,
             at.env.now, 0};
    go_on_with_sync(at);
}

void CommitRequestManager::go_on_with_sync(GroupTurn const& at)
{
    if (sync_at() > at.env.now)
        return;
    if (at.env.now >= sync_.deadline) {
        at.out.note(words::ConsumerRemark::commit_timed_out);
        at.out.observe(ClientError{at.plan.client, "commit", "TimeoutException"});
        ++at.statistics.commits_failed;
        sync_.state = Sync::failed;
        return;
    }
    if (!at.coordinator.known())
        at.coordinator.look_up(at);
    if (!at.coordinator.ready(at)) {
        sync_.at = std::min(at.env.now + at.config.retry_backoff, sync_.deadline);
        return;
    }
    sync_.at = sync_.deadline;
    send(at, {.offsets = sync_.offsets, .synchronous = true});
}

void CommitRequestManager::commit_async(GroupTurn const& at,
                                        std::vector<OffsetCommitPartition> offsets)
{
    if (offsets.empty())
        return;
    Commit commit{.offsets = std::move(offsets)};
    if (at.coordinator.known() || at.member.closing()) {
        if (!send(at, commit))
            commit_failed(at, commit, Error::network_exception);
        return;
    }
    // Sent when the coordinator is found, and never retried, so that commits stay in order.
    kept_.push_back(std::move(commit));
    at.coordinator.look_up(at);
}

void CommitRequestManager::send_kept(GroupTurn const& at)
{
    for (Commit const& commit : std::exchange(kept_, {}))
        if (!send(at, commit))
            commit_failed(at, commit, Error::network_exception);
}

void CommitRequestManager::fail_kept(GroupTurn const& at)
{
    for (Commit const& commit : std::exchange(kept_, {}))
        commit_failed(at, commit, Error::coordinator_not_available);
}

// -- Commits before revocation ------------------------------------------------------------------
bool CommitRequestManager::commit_before_join(GroupTurn const& at)
{
    if (before_join_.deadline == Instant::never())
        before_join_.deadline = at.env.now + at.config.max_poll_interval;
    if (!before_join_.done && !before_join_.under_way) {
        std::vector<OffsetCommitPartition> offsets = at.consumer.consumed();
        if (!offsets.empty() &&
            send(at, {.offsets = std::move(offsets), .automatic = true, .before_join = true}))
            before_join_.under_way = !before_join_.done;
        else if (at.coordinator.known() && !at.coordinator.connected())
            return false;
    }
    if (before_join_.under_way && at.env.now < before_join_.deadline)
        return false;
    before_join_ = {};
    return true;
}

void CommitRequestManager::look_at_consumed(GroupTurn const& at)
{
    before_join_.offsets = at.consumer.consumed();
}

// CommitRequestManager.maybeAutoCommitSyncBeforeRebalance
bool CommitRequestManager::commit_before_moving(GroupTurn const& at)
{
    bool const is_first = before_join_.deadline == Instant::never();
    if (is_first)
        before_join_.deadline = at.env.now + at.config.max_poll_interval;
    if (!before_join_.done && !before_join_.under_way) {
        if (is_first || !fixed_or_hit(proposed_fix(at.plan.switches.retried_commit_is_worked_on),
                                      "retried-commit-is-worked-on", {.group = at.plan.group}))
            look_at_consumed(at);
        before_join_.done = before_join_.offsets.empty();
        if (!before_join_.done)
            before_join_.under_way =
                send(at, {.offsets = before_join_.offsets, .automatic = true, .before_join = true});
    }
    if (!before_join_.done && at.env.now < before_join_.deadline)
        return false;
    before_join_ = {};
    return true;
}

// -- Sending ------------------------------------------------------------------------------------
// Returns false if the coordinator is not ready.
bool CommitRequestManager::send(GroupTurn const& at, Commit commit)
{
    if (!at.coordinator.ready(at))
        return false;
    if (Error const error = at.member.may_commit(); error != Error::none) {
        commit_failed(at, commit, error);
        return true;
    }
    OffsetCommitRequest message;
    message.group = at.plan.group;
    message.generation = at.member.identity().generation;
    message.member_id = at.member.identity().member;
    message.instance_id = at.config.group_instance_id;
    message.partitions = commit.offsets;
    if (proposed_fix(at.plan.switches.commits_in_order))
        message.number.value = ++last_number_;
    commit.sent = at.member.identity();
    at.coordinator.send(at, std::move(message), std::move(commit));
    return true;
}

void CommitRequestManager::on_commit(GroupTurn const& at, Commit const& commit,
                                     OffsetCommitResponse const& response)
{
    // The first partition error determines the result.
    for (CommittedPartition const& partition : response.partitions)
        if (partition.error != Error::none)
            return refused(at, commit, partition.error);
    ++at.statistics.commits;
    if (commit.before_join) {
        before_join_.done = true;
        before_join_.under_way = false;
    }
    if (commit.synchronous)
        sync_.state = Sync::done;
    OffsetsAcknowledged told{
        at.plan.client, at.plan.group, commit.sent.generation, {}, commit.automatic};
    for (OffsetCommitPartition const& one : commit.offsets)
        told.offsets.push_back({one.partition, one.offset});
    at.out.observe(std::move(told));
}

void CommitRequestManager::refused(GroupTurn const& at, Commit const& commit, Error error)
{
    switch (error) {
    case Error::coordinator_not_available:
    case Error::not_coordinator:
    case Error::request_timed_out:
        at.coordinator.mark_unknown(at, words::CoordinatorNews::Kind::refuses_commit);
        break;
    default:
        at.member.on_commit_refused(at, commit.sent, error);
        break;
    }
    commit_failed(at, commit, error);
}

void CommitRequestManager::commit_failed(GroupTurn const& at, Commit const& commit, Error error)
{
    bool const reconciles = at.config.consumer_protocol && commit.before_join;
    // The member may have moved to the next epoch since it sent the commit.
    bool const next_epoch =
        error == Error::stale_member_epoch && reconciles && at.member.in_group();
    // A deleted topic does not delay revocation under KIP-848
    // (autoCommitSyncBeforeRebalanceWithRetries). A classic member retries until its deadline, and
    // so may join late.
    bool const gone = error == Error::unknown_topic_or_partition && reconciles;
    bool const again = (is_retriable_commit(error) && !gone) || next_epoch;
    if (error == Error::unknown_topic_or_partition)
        record_hit("auto-commit-retries-deleted-topic", {.is_provisional = true});
    at.out.note(
        words::CommitFailed{at.plan.client_id, at.plan.group, commit.offsets.size(), error});
    if (commit.synchronous && sync_.state == Sync::under_way) {
        if (again) {
            sync_.at =
                at.env.now + exponential_backoff(at.env, commit_site, at.config.retry_backoff,
                                                 at.config.retry_backoff_max, sync_.failures++);
            return;
        }
        sync_.state = Sync::failed;
    }
    ++at.statistics.commits_failed;
    at.out.observe(ClientError{at.plan.client, "commit", to_string(error)});
    if (commit.before_join) {
        before_join_.under_way = false;
        if (again)
            at.member.wait_until(at.env.now + at.config.retry_backoff);
        else
            before_join_.done = true;
        return;
    }
    // Under KIP-848, a failed auto-commit waits for the full interval. maybeResetTimerWithBackoff
    // handles only RetriableCommitFailedException, and the commit fails with another exception.
    if (commit.automatic && again && at.config.enable_auto_commit && !at.config.consumer_protocol)
        auto_commit_at_ = at.env.now + at.config.retry_backoff;
}

// -- Fetching committed offsets -----------------------------------------------------------------
bool CommitRequestManager::fetch(GroupTurn const& at, std::vector<TopicPartition> const& partitions)
{
    if (fetch_.under_way || at.env.now < fetch_.at)
        return false;
    if (!at.coordinator.known()) {
        at.coordinator.look_up(at);
        return false;
    }
    if (!at.coordinator.ready(at))
        return false;
    OffsetFetchRequest message;
    message.group = at.plan.group;
    message.require_stable = true;
    message.partitions = partitions;
    at.member.sign(message);
    fetch_.under_way = true;
    at.coordinator.send(at, std::move(message),
                        asked::OffsetFetch{partitions, at.member.identity()});
    return true;
}

void CommitRequestManager::fetch_failed(GroupTurn const& at)
{
    fetch_.under_way = false;
    fetch_.at = at.env.now + at.config.retry_backoff;
}

void CommitRequestManager::on_fetched(GroupTurn const& at, asked::OffsetFetch const& asked,
                                      OffsetFetchResponse const& response)
{
    fetch_.under_way = false;
    // Ignore a response for an earlier generation: other members may have committed since
    // (sameRequest).
    if (asked.sent != at.member.identity() && !at.config.consumer_protocol)
        return;
    auto const later = [&] {
        fetch_.at =
            at.env.now + exponential_backoff(at.env, fetch_site, at.config.retry_backoff,
                                             at.config.retry_backoff_max, fetch_.failures++);
    };
    auto const tell = [&](FetchedOffset const& one) {
        std::vector<TopicPartition> const& mine = at.member.assigned();
        if (std::binary_search(mine.begin(), mine.end(), one.partition))
            at.consumer.on_committed(one);
    };
    if (response.error == Error::stale_member_epoch &&
        !at.plan.switches.refused_offsets_asked_again) {
        // The client mistakes the error for an absence of committed offsets.
        for (TopicPartition const partition : asked.partitions)
            tell({partition});
        return;
    }
    if (response.error != Error::none) {
        at.out.note(words::NoCommittedOffsets{at.plan.group, response.error});
        if (response.error == Error::not_coordinator ||
            response.error == Error::coordinator_not_available)
            at.coordinator.mark_unknown(at, words::CoordinatorNews::Kind::refuses_fetch);
        return later();
    }
    bool const unstable =
        std::any_of(response.partitions.begin(), response.partitions.end(),
                    [](FetchedOffset const& one) { return one.error != Error::none; });
    if (unstable) {
        // Retry all partitions, because a pending commit may cover offsets that belong together.
        at.out.detail(words::NoCommittedOffsets{at.plan.group});
        return later();
    }
    fetch_.failures = 0;
    for (FetchedOffset const& one : response.partitions)
        tell(one);
}

void CommitRequestManager::consider(NextOf& next) const
{
    next.consider(auto_commit_at_);
    next.consider(before_join_.deadline);
    if (!fetch_.under_way)
        next.consider(fetch_.at);
}

}  // namespace odradek::kafka
