#include "model/client/membership/commit_request_manager.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/consumer_groups.h"
#include "model/base/switches/rules/open.h"
#include "model/client/librdkafka_requests.h"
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
bool CommitRequestManager::maybe_auto_commit(GroupTurn const& context)
{
    if (!context.config.enable_auto_commit || context.env.now < auto_commit_at_ ||
        context.config.is_librdkafka)
        return false;
    // KIP-848 allows one auto-commit in flight (CommitRequestManager.maybeAutoCommitAsync).
    if (context.config.consumer_protocol && context.coordinator.has_auto_commit_in_flight())
        return false;
    begin_interval(context);
    std::vector<OffsetCommitPartition> offsets = context.consumer.consumed();
    if (offsets.empty())
        return false;
    if (!send(context, {.offsets = std::move(offsets), .automatic = true}))
        auto_commit_at_ = context.env.now + context.config.retry_backoff;
    return true;
}

void CommitRequestManager::begin_interval(GroupTurn const& context)
{
    acknowledged_.clear();
    if (context.config.enable_auto_commit && !context.config.is_librdkafka)
        auto_commit_at_ = context.env.now + context.config.auto_commit_interval;
}

// rd_kafka_cgrp_offset_commit_tmr_cb: the timer starts with the consumer, and no rebalance resets
// it. A commit that is due waits for the coordinator.
void CommitRequestManager::commit_in_background(GroupTurn const& context, NextOf& next)
{
    send_retry(context, next);
    Duration const interval = context.config.auto_commit_interval;
    if (!context.config.enable_auto_commit || interval == Duration::forever() ||
        context.member.closing())
        return;
    Instant const now = context.env.now;
    if (background_commit_at_ == Instant::never())
        background_commit_at_ = now + interval;
    if (now >= background_commit_at_) {
        std::vector<OffsetCommitPartition> offsets = context.consumer.consumed();
        std::erase_if(offsets, [&](OffsetCommitPartition const& entry) {
            return std::ranges::any_of(acknowledged_, [&](OffsetCommitPartition const& known) {
                return known.partition == entry.partition && known.offset == entry.offset;
            });
        });
        if (!offsets.empty() && context.member.stable() &&
            !send(context, {.offsets = std::move(offsets), .automatic = true}))
            return context.coordinator.look_up(context);
        background_commit_at_ =
            background_commit_at_ + interval * ((now - background_commit_at_).ns / interval.ns + 1);
    }
    next.consider(background_commit_at_);
}

// wait_commit_cnt in rd_kafka_assignment_serve()
bool CommitRequestManager::awaits_background_commit(GroupTurn const& context) const
{
    return context.config.is_librdkafka &&
           (retry_ || context.coordinator.has_auto_commit_in_flight());
}

// rd_kafka_buf_retry: the same request goes to the next coordinator. It has the old member ID and
// generation, so it can succeed even after the member has given up its session.
void CommitRequestManager::send_retry(GroupTurn const& context, NextOf& next)
{
    if (!retry_)
        return;
    context.coordinator.look_up(context);
    next.consider(retry_at_);
    if (context.env.now >= retry_at_ && context.coordinator.ready(context))
        transmit(context, *std::exchange(retry_, std::nullopt));
}

// -- Commits by the application -----------------------------------------------------------------
void CommitRequestManager::commit_sync(GroupTurn const& context,
                                       std::vector<OffsetCommitPartition> offsets)
{
    if (offsets.empty()) {
        sync_.state = Sync::done;
        return;
    }
    sync_ = {Sync::under_way, std::move(offsets),
             context.env.now + context.config.default_api_timeout, context.env.now, 0};
    go_on_with_sync(context);
}

void CommitRequestManager::go_on_with_sync(GroupTurn const& context)
{
    send_queued_commits(context);
    if (sync_at() > context.env.now)
        return;
    if (context.env.now >= sync_.deadline) {
        context.out.note(words::ConsumerRemark::commit_timed_out);
        context.out.observe(ClientError{context.plan.client, "commit", "TimeoutException"});
        ++context.statistics.commits_failed;
        sync_.state = Sync::failed;
        sync_.error = Error::request_timed_out;
        return;
    }
    if (!context.coordinator.known())
        context.coordinator.look_up(context);
    if (!context.coordinator.ready(context)) {
        sync_.at = std::min(context.env.now + context.config.retry_backoff, sync_.deadline);
        return;
    }
    // librdkafka's deadline limits only the wait for a coordinator.
    sync_.at = context.config.is_librdkafka ? Instant::never() : sync_.deadline;
    send(context, {.offsets = sync_.offsets, .synchronous = true});
}

void CommitRequestManager::commit_async(GroupTurn const& context,
                                        std::vector<OffsetCommitPartition> offsets,
                                        std::optional<std::uint64_t> call)
{
    if (offsets.empty()) {
        if (call)
            results_.emplace_back(*call, Error::none);
        return;
    }
    // It is never retried, so that commits stay in order.
    queued_commits_.push_back({.offsets = std::move(offsets), .call = call});
    if (!context.coordinator.known() && !context.member.closing())
        context.coordinator.look_up(context);
    send_queued_commits(context);
}

void CommitRequestManager::send_queued_commits(GroupTurn const& context)
{
    if (queued_commits_.empty() || !context.coordinator.ready(context))
        return;
    for (Commit const& commit : std::exchange(queued_commits_, {}))
        if (!send(context, commit))
            commit_failed(context, commit, Error::network_exception);
}

void CommitRequestManager::fail_queued_commits(GroupTurn const& context)
{
    for (Commit const& commit : std::exchange(queued_commits_, {}))
        commit_failed(context, commit, Error::coordinator_not_available);
}

// -- Commits before revocation ------------------------------------------------------------------
bool CommitRequestManager::commit_before_join(GroupTurn const& context)
{
    if (before_join_.deadline == Instant::never())
        before_join_.deadline = context.env.now + context.config.max_poll_interval;
    if (!before_join_.done && !before_join_.in_flight) {
        std::vector<OffsetCommitPartition> offsets = context.consumer.consumed();
        if (!offsets.empty() &&
            send(context, {.offsets = std::move(offsets), .automatic = true, .before_join = true}))
            before_join_.in_flight = !before_join_.done;
        else if (context.coordinator.known() && !context.coordinator.connected())
            return false;
    }
    if (before_join_.in_flight && context.env.now < before_join_.deadline)
        return false;
    before_join_ = {};
    return true;
}

void CommitRequestManager::capture_consumed_offsets(GroupTurn const& context)
{
    before_join_.offsets = context.consumer.consumed();
}

// CommitRequestManager.maybeAutoCommitSyncBeforeRebalance
bool CommitRequestManager::commit_before_reconciliation(GroupTurn const& context)
{
    bool const is_first = before_join_.deadline == Instant::never();
    if (is_first)
        before_join_.deadline = context.env.now + context.config.max_poll_interval;
    if (!before_join_.done && !before_join_.in_flight) {
        if (is_first ||
            !fixed_or_hit(proposed_fix(context.plan.switches[rule::retried_commit_is_worked_on]),
                          "retried-commit-is-worked-on", {.group = context.plan.group}))
            capture_consumed_offsets(context);
        before_join_.done = before_join_.offsets.empty();
        if (!before_join_.done)
            before_join_.in_flight = send(
                context, {.offsets = before_join_.offsets, .automatic = true, .before_join = true});
    }
    if (!before_join_.done && context.env.now < before_join_.deadline)
        return false;
    before_join_ = {};
    return true;
}

// -- Sending ------------------------------------------------------------------------------------
// Returns false if the coordinator is not ready.
bool CommitRequestManager::send(GroupTurn const& context, Commit commit)
{
    if (!context.coordinator.ready(context))
        return false;
    if (Error const error = context.member.may_commit(); error != Error::none) {
        commit_failed(context, commit, error);
        return true;
    }
    // Unlike librdkafka, which would retry an older commit behind this one.
    retry_.reset();
    commit.sent = context.member.identity();
    commit.number = ++last_number_;
    transmit(context, std::move(commit));
    return true;
}

void CommitRequestManager::transmit(GroupTurn const& context, Commit commit)
{
    OffsetCommitRequest message;
    message.group = context.plan.group;
    message.generation = commit.sent.generation;
    message.member_id = commit.sent.member;
    message.instance_id = context.config.group_instance_id;
    message.partitions = commit.offsets;
    if (!context.config.consumer_protocol)
        for (OffsetCommitPartition const& entry : commit.offsets) {
            ClusterView const& view = context.metadata.view();
            ClusterView::Topic const* const successor = view.successor(entry.partition.topic);
            ClusterView::Topic const* const topic =
                successor != nullptr ? successor : view.topic(entry.partition.topic);
            message.topic_names.by_partition.push_back(topic != nullptr ? topic->name : "");
        }
    if (proposed_fix(context.plan.switches[rule::commits_in_order]))
        message.number.value = commit.number;
    context.coordinator.send(context, std::move(message), std::move(commit));
}

void CommitRequestManager::on_commit(GroupTurn const& context, Commit const& commit,
                                     OffsetCommitResponse const& response)
{
    // The first partition error determines the result.
    for (CommittedPartition const& partition : response.partitions)
        if (partition.error != Error::none)
            return on_commit_error(context, commit, partition.error);
    ++context.statistics.commits;
    if (context.config.is_librdkafka)
        for (OffsetCommitPartition const& entry : commit.offsets) {
            std::erase_if(acknowledged_, [&](OffsetCommitPartition const& known) {
                return known.partition == entry.partition;
            });
            acknowledged_.push_back(entry);
        }
    if (commit.before_join) {
        before_join_.done = true;
        before_join_.in_flight = false;
    }
    if (commit.synchronous)
        sync_.state = Sync::done;
    if (commit.call)
        results_.emplace_back(*commit.call, Error::none);
    OffsetsAcknowledged acknowledged{
        context.plan.client, context.plan.group, commit.sent.generation, {}, commit.automatic};
    for (OffsetCommitPartition const& entry : commit.offsets)
        acknowledged.offsets.push_back({entry.partition, entry.offset});
    context.out.observe(std::move(acknowledged));
}

void CommitRequestManager::on_commit_error(GroupTurn const& context, Commit const& commit,
                                           Error error)
{
    switch (error) {
    case Error::request_timed_out:
        if (context.config.is_librdkafka)  // It keeps its coordinator.
            break;
        [[fallthrough]];
    case Error::coordinator_not_available:
    case Error::not_coordinator:
        context.coordinator.mark_unknown(context, words::CoordinatorNews::Kind::refuses_commit);
        break;
    default:
        context.member.on_commit_refused(context, commit.sent, error);
        break;
    }
    commit_failed(context, commit, error);
}

void CommitRequestManager::commit_failed(GroupTurn const& context, Commit const& commit,
                                         Error error)
{
    bool const reconciles = context.config.consumer_protocol && commit.before_join;
    // The member may have moved to the next epoch since it sent the commit.
    bool const next_epoch = error == Error::stale_member_epoch && context.member.in_group() &&
                            (reconciles || (context.config.is_librdkafka && commit.automatic));
    // A deleted topic does not delay revocation under KIP-848
    // (autoCommitSyncBeforeRebalanceWithRetries). A classic member retries until its deadline, and
    // so may join late.
    // librdkafka gives up within its few retries.
    bool const topic_deleted = error == Error::unknown_topic_or_partition && commit.before_join &&
                               (reconciles || context.config.is_librdkafka);
    bool const has_no_retry_left = context.config.is_librdkafka && commit.synchronous &&
                                   librdkafka::action_of(librdkafka::Request::offset_commit,
                                                         error) == librdkafka::Action::retry &&
                                   sync_.failures >= librdkafka::request_retries;
    bool const should_retry =
        (is_retriable_commit(error) && !topic_deleted && !has_no_retry_left) || next_epoch;
    if (error == Error::unknown_topic_or_partition && !context.config.is_librdkafka)
        record_hit("auto-commit-retries-deleted-topic", {.is_provisional = true});
    context.out.note(words::CommitFailed{context.plan.client_id, context.plan.group,
                                         commit.offsets.size(), error});
    bool const is_awaited = commit.synchronous && sync_.state == Sync::under_way;
    if (context.config.is_librdkafka && should_retry &&
        (is_awaited || (commit.automatic && !commit.before_join)) &&
        commit.number == last_number_ && commit.retries < librdkafka::request_retries) {
        retry_ = commit;
        if (next_epoch)
            retry_->sent = context.member.identity();
        retry_at_ = context.env.now +
                    exponential_backoff(context.env, commit_site, context.config.retry_backoff,
                                        context.config.retry_backoff_max, retry_->retries++);
        if (is_awaited) {
            ++sync_.failures;
            sync_.at = sync_.deadline = retry_at_ + context.config.request_timeout;
        }
        return;
    }
    if (is_awaited) {
        if (should_retry) {
            sync_.at = context.env.now +
                       exponential_backoff(context.env, commit_site, context.config.retry_backoff,
                                           context.config.retry_backoff_max, sync_.failures++);
            return;
        }
        sync_.state = Sync::failed;
        sync_.error = error;
    }
    ++context.statistics.commits_failed;
    context.out.observe(ClientError{context.plan.client, "commit", to_string(error)});
    if (commit.call)
        results_.emplace_back(*commit.call, error);
    if (commit.before_join) {
        before_join_.in_flight = false;
        if (should_retry)
            context.member.wait_until(context.env.now + context.config.retry_backoff);
        else
            before_join_.done = true;
        return;
    }
    // Under KIP-848, a failed auto-commit waits for the full interval. maybeResetTimerWithBackoff
    // handles only RetriableCommitFailedException, and the commit fails with another exception.
    if (commit.automatic && should_retry && context.config.enable_auto_commit &&
        !context.config.consumer_protocol && !context.config.is_librdkafka)
        auto_commit_at_ = context.env.now + context.config.retry_backoff;
}

// -- Fetching committed offsets -----------------------------------------------------------------
bool CommitRequestManager::fetch(GroupTurn const& context,
                                 std::vector<TopicPartition> const& partitions, bool is_lookup)
{
    if (fetch_.in_flight || context.env.now < fetch_.at || awaits_background_commit(context))
        return false;
    if (!context.coordinator.known()) {
        context.coordinator.look_up(context);
        return false;
    }
    if (!context.coordinator.ready(context))
        return false;
    OffsetFetchRequest message;
    message.group = context.plan.group;
    message.require_stable = !context.config.is_librdkafka ||
                             context.config.isolation_level == IsolationLevel::read_committed;
    message.partitions = partitions;
    context.member.add_member_identity(message);
    fetch_.in_flight = true;
    context.coordinator.send(context, std::move(message),
                             asked::OffsetFetch{partitions, context.member.identity(), is_lookup});
    return true;
}

void CommitRequestManager::fetch_failed(GroupTurn const& context)
{
    fetch_.in_flight = false;
    fetch_.at = context.env.now + context.config.retry_backoff;
    fetch_.error = Error::network_exception;
}

void CommitRequestManager::on_fetched(GroupTurn const& context, asked::OffsetFetch const& pending,
                                      OffsetFetchResponse const& response)
{
    fetch_.in_flight = false;
    // Ignore a response for an earlier generation: other members may have committed since
    // (sameRequest).
    if (pending.sent != context.member.identity() && !context.config.consumer_protocol)
        return;
    auto const back_off = [&](Error error) {
        fetch_.error = error;
        fetch_.at = context.env.now +
                    exponential_backoff(context.env, fetch_site, context.config.retry_backoff,
                                        context.config.retry_backoff_max, fetch_.failures++);
    };
    auto const apply_offset = [&](FetchedOffset const& entry) {
        std::vector<TopicPartition> const& assigned = context.member.assigned();
        if (std::binary_search(assigned.begin(), assigned.end(), entry.partition))
            context.consumer.on_committed(entry);
    };
    if (response.error == Error::stale_member_epoch && !pending.is_lookup &&
        !context.plan.switches[rule::refused_offsets_asked_again]) {
        // The client mistakes the error for an absence of committed offsets.
        for (TopicPartition const partition : pending.partitions)
            apply_offset({partition});
        return;
    }
    if (response.error != Error::none) {
        context.out.note(words::NoCommittedOffsets{context.plan.group, response.error});
        if (response.error == Error::not_coordinator ||
            response.error == Error::coordinator_not_available)
            context.coordinator.mark_unknown(context, words::CoordinatorNews::Kind::refuses_fetch);
        return back_off(response.error);
    }
    bool const unstable =
        std::any_of(response.partitions.begin(), response.partitions.end(),
                    [](FetchedOffset const& entry) { return entry.error != Error::none; });
    if (unstable) {
        // Retry all partitions, because a pending commit may cover offsets that belong together.
        context.out.detail(words::NoCommittedOffsets{context.plan.group});
        return back_off(Error::unstable_offset_commit);
    }
    fetch_.failures = 0;
    if (pending.is_lookup) {
        lookup_ = response.partitions;
        return;
    }
    for (FetchedOffset const& entry : response.partitions)
        apply_offset(entry);
}

void CommitRequestManager::consider(NextOf& next) const
{
    next.consider(auto_commit_at_);
    next.consider(before_join_.deadline);
    if (!fetch_.in_flight)
        next.consider(fetch_.at);
}

}  // namespace odradek::kafka
