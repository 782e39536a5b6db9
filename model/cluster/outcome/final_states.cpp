#include "model/cluster/outcome/final_states.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/protocol/transaction_state.h"
#include "model/check/replication/ledger.h"
#include "model/cluster/outcome/expectations.h"
#include "model/cluster/outcome/replica_comparison.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

namespace {

// An external producer is disconnected before the settle phase, so its open transaction lasts until
// its timeout. That is not a hanging transaction as long as the coordinator tracks it.
bool waits_for_external_timeout(check::ReplicaEnd const& leader, check::ClusterEnd const& end)
{
    for (BatchRef const& batch : leader.batches.one_by_one())
        if (batch->end_offset() > leader.last_stable_offset)
            return batch->external() &&
                   std::any_of(end.transactions.begin(), end.transactions.end(),
                               [&](auto const& transaction) {
                                   return transaction.is.producer_id == batch->producer_id &&
                                          std::binary_search(transaction.is.partitions.begin(),
                                                             transaction.is.partitions.end(),
                                                             leader.partition);
                               });
    return false;
}

// The reason that a partition has not reached the state.
std::optional<std::string> partition_shortfall(check::PartitionEnd const& partition,
                                               std::string const& final_state,
                                               FinishedRun const& run)
{
    check::ClusterEnd const& end = run.end;
    auto const name = [&] { return run.names.partition(partition.partition); };
    if (final_state == "all-partitions-online" && partition.leader == no_broker)
        return fmt::format("{} has no leader (ISR {})", name(), sim::print(partition.isr));
    if (final_state == "all-partitions-online" &&
        end.replica(partition.partition, partition.leader) == nullptr)
        return fmt::format("{} has no log on its leader broker-{}", name(), partition.leader.value);
    if (final_state == "isr-full" && partition.isr.size() != partition.replicas.size())
        return fmt::format("{} is under-replicated: ISR {}, replicas {}", name(),
                           sim::print(partition.isr), sim::print(partition.replicas));
    if (final_state == "reassignments-complete") {
        PartitionRegistration const* const registration =
            run.cluster.image().partition(partition.partition);
        if (registration != nullptr && registration->reassigning())
            return fmt::format(
                "{} is still being reassigned: replicas {}, adding {}, removing {}, ISR {}", name(),
                sim::print(registration->replicas), sim::print(registration->adding),
                sim::print(registration->removing), sim::print(registration->isr));
    }
    if (final_state == "preferred-leaders" && partition.leader != partition.replicas.front())
        return fmt::format("{} is led by broker-{}, not by its preferred leader broker-{}", name(),
                           partition.leader.value, partition.replicas.front().value);
    if (final_state == "no-hanging-transactions") {
        check::ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader != nullptr && leader->last_stable_offset < leader->high_watermark &&
            !waits_for_external_timeout(*leader, end))
            return fmt::format("a transaction is open in {}: last stable offset {}, high "
                               "watermark {}",
                               name(), leader->last_stable_offset.value,
                               leader->high_watermark.value);
    }
    if (final_state == "replicas-identical")
        if (auto const difference = replica_difference(
                end, partition, run.checkers.ledger().of(partition.partition).compacted))
            return fmt::format("the replicas of {} have different logs: {}", name(), *difference);
    return std::nullopt;
}

std::uint64_t unfinished_share_records(check::Account const& account)
{
    return account.kind == check::Account::Kind::share_group
               ? account.inputs[check::InputOutcome::unknown]
               : 0;
}

bool has_unread_records(check::Account const& account)
{
    return unfinished_share_records(account) != 0 ||
           account.consumption.missed.contains(check::MissReason::not_yet);
}

std::optional<FinalState::UnmetState> remaining_lag(FinishedRun const& run)
{
    for (check::Account const& account : run.result.consumers()) {
        if (unfinished_share_records(account) != 0)
            return {{fmt::format("share group {} has not finished {} of {} records", account.name,
                                 unfinished_share_records(account), account.inputs.total())}};
        if (account.consumption.received == 0 && has_unread_records(account))
            return {
                {fmt::format("{}{} has read none of {} records", account.is_group() ? "group " : "",
                             account.name, account.inputs.total())}};
    }
    if (run.cluster.lag().value_or(0) != 0)
        return run.cluster.describe_largest_lag();
    return std::nullopt;
}

std::vector<Shortfall> places_with_lag(FinishedRun const& run)
{
    std::vector<Shortfall> places;
    for (check::Account const& account : run.result.consumers()) {
        std::vector<TopicPartition> const partitions = run.cluster.lagging_partitions(account.name);
        for (TopicPartition const id : partitions)
            places.push_back({run.names.partition(id), account.name});
        if (partitions.empty() && has_unread_records(account))
            places.push_back({{}, account.name});
    }
    return places;
}

// Returns the first reason that the state is not reached, and lists all the places.
std::optional<FinalState::UnmetState>
find_shortfalls(std::string const& state, FinishedRun const& run, std::vector<Shortfall>& places)
{
    for (Topic const& topic : run.scenario.topics)
        if (!run.cluster.has_topic(topic.name)) {
            places.emplace_back();
            return {{fmt::format("topic {} does not exist", topic.name)}};
        }
    std::optional<FinalState::UnmetState> first;
    if (state == "lag-zero") {
        first = remaining_lag(run);
        if (first)
            places = places_with_lag(run);
    } else if (state == "groups-stable") {
        first = run.cluster.unstable_group();
        for (std::string const& group : run.cluster.unstable_group_names())
            places.push_back({{}, group});
    } else if (state == "controller-present" && !run.cluster.has_controller()) {
        first = {"there is no active controller"};
        places.emplace_back();
    }
    for (check::PartitionEnd const& partition : run.end.partitions)
        if (auto const reason = partition_shortfall(partition, state, run)) {
            places.push_back({run.names.partition(partition.partition), {}});
            if (!first)
                first = {*reason, places.back().partition};
        }
    return first;
}

bool can_reassign(Scenario const& scenario)
{
    auto const reassigns = [](auto const& step) {
        return step.action.verb == Verb::reassign ||
               std::holds_alternative<ScalingDetails>(step.action.with);
    };
    return scenario.external || std::ranges::any_of(scenario.timeline, reassigns) ||
           (scenario.chaos && std::ranges::any_of(scenario.chaos->faults, reassigns));
}

std::string missing_consumers(std::string const& state, FinishedRun const& run)
{
    if (state == "groups-stable")
        return !has_group(run.scenario) && !uses_share_groups(run.scenario)
                   ? "there is no consumer group"
               : run.cluster.has_group_members() ? ""
                                                 : "no group has a running member";
    bool const has_positions = run.cluster.lag().has_value();
    bool has_records = false;
    for (check::Account const& account : run.result.consumers()) {
        if (account.inputs.total() != 0 && (has_positions || !has_unread_records(account)))
            return {};
        has_records = has_records || account.inputs.total() != 0;
    }
    return run.result.consumers().empty() ? "there is no consumer"
           : has_records                  ? "all consumers stopped before the last record"
                                          : "the consumers' topics have no acknowledged record";
}

// The reason that the state could not have failed. Empty: it was checked.
std::string missing_subject(std::string const& state, FinishedRun const& run)
{
    if (state == "lag-zero" || state == "groups-stable") {
        std::string const reason = missing_consumers(state, run);
        return run.scenario.external && !reason.empty() ? "not checked for external clients"
                                                        : reason;
    }
    if (state != "controller-present" && run.end.partitions.empty())
        return "there is no partition";
    if (state == "replicas-identical" &&
        std::ranges::all_of(run.end.partitions,
                            [](auto const& partition) { return partition.replicas.size() == 1; }))
        return "no partition has a second replica";
    if (state == "no-hanging-transactions" &&
        !run.cluster.image().topic(transaction_state_topic_name))
        return "no client used transactions";
    if (state == "reassignments-complete" && !can_reassign(run.scenario))
        return "no step reassigns a partition";
    return {};
}

}  // namespace

Finding check_final_state(std::string const& state, FinishedRun const& run)
{
    constexpr auto source = Finding::Source::final_state;
    std::vector<Shortfall> places;
    if (auto const unmet = find_shortfalls(state, run, places)) {
        Finding result = Finding::expectation(source, state, false, unmet->what);
        result.shortfalls = std::move(places);
        result.unreached_in = unmet->partition;
        return result;
    }
    std::string const reason = missing_subject(state, run);
    Finding result = Finding::expectation(source, state, true, reason.empty() ? "reached" : reason);
    result.is_vacuous = !reason.empty();
    return result;
}

}  // namespace odradek::kafka
