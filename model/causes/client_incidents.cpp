#include "model/causes/incidents.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/observations/groups.h"

namespace odradek::kafka::explain {

namespace {

std::set<std::string> auto_committing_groups(Scenario const& scenario)
{
    std::set<std::string> groups;
    for (Workload const& workload : scenario.workloads) {
        auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
        if (reader == nullptr || !reader->group ||
            reader->group->commit != GroupSpec::Commit::automatic)
            continue;
        auto const protocol = reader->config.find("group.protocol");
        if (protocol == reader->config.end() || protocol->second != "consumer")
            groups.insert(reader->group->group);
    }
    return groups;
}

}  // namespace

void ClientIncidents::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        on_append(fact.time, *append);
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        id_of_client_[began->client] = began->transactional_id;
        transactions_[began->transactional_id].commit_requested.reset();
    } else if (auto const* ending = get_if<TransactionEnding>(&fact.is)) {
        transactions_[id_of_client_[ending->client]].commit_requested = ending->commit;
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        on_state(fact.time, *change);
    } else if (auto const* topic = get_if<TopicDeleted>(&fact.is)) {
        deleted_.insert(topic->topic);
    } else {
        track_groups(fact);
    }
}

void ClientIncidents::track_groups(check::Fact const& fact)
{
    auto const member = [&](std::uint32_t client) -> Member& {
        return members_[names_.client(client)];
    };
    if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        member(assigned->client).group = assigned->group;
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        member(ended->client).busy_since.reset();
    } else if (auto const* done = get_if<OffsetsAcknowledged>(&fact.is)) {
        member(done->client).busy_since.reset();
    } else if (auto const* transformed = get_if<RecordsTransformed>(&fact.is)) {
        member(transformed->client).busy_since = fact.time;
    }
}

void ClientIncidents::add_for_transactional_id(std::string const& id, Incident incident)
{
    incident.affects = [id](CoordinatorScope const& scope, check::Violation const& violation) {
        return scope.transaction_affects(id, violation);
    };
    evidence_.incidents.push_back(std::move(incident));
}

void ClientIncidents::on_state(sim::Instant time, TransactionStateChanged const& change)
{
    Transaction& transaction = transactions_[change.transactional_id];
    id_of_producer_[change.producer_id] = change.transactional_id;
    bool const commits = change.to == TransactionState::prepare_commit;
    // A timeout, a fencing and transaction.version 2 all bump the epoch.
    if ((commits || change.to == TransactionState::prepare_abort) &&
        transaction.state.to == TransactionState::ongoing &&
        change.producer_epoch == transaction.state.producer_epoch) {
        transaction.keeps_epoch = true;
        if (transaction.commit_requested != commits)
            add_for_transactional_id(
                change.transactional_id,
                {named_cause("late-end-without-epochs"),
                 fmt::format("broker-{} {} a transaction of {} at {}, which its application had "
                             "not requested",
                             change.broker.value, commits ? "committed" : "aborted",
                             change.transactional_id, to_string(time)),
                 time, fmt::format("{} fenced-is-told", broken_by_wrong_marker)});
    }
    transaction.state = change;
}

void ClientIncidents::on_append(sim::Instant time, RecordsAppended const& append)
{
    RecordBatch const& batch = *append.batch;
    auto const id = id_of_producer_.find(batch.producer_id);
    if (!append.as_leader || id == id_of_producer_.end())
        return;
    Transaction& transaction = transactions_[id->second];
    // Detects a late marker of an earlier transaction: it ends the data of an ongoing transaction
    // with the same epoch, which the application has not ended.
    if (!batch.control)
        transaction.unmarked.insert(append.partition);
    else if (transaction.unmarked.erase(append.partition) != 0 && transaction.keeps_epoch &&
             !transaction.commit_requested && transaction.state.to == TransactionState::ongoing &&
             transaction.state.producer_epoch == batch.producer_epoch)
        add_for_transactional_id(
            id->second,
            {named_cause("late-end-without-epochs"),
             fmt::format(
                 "a marker ended a transaction of {} in {} at {}, while it was still ongoing",
                 id->second, names_.partition(append.partition), to_string(time)),
             time, std::string{broken_by_wrong_marker}});
}

void ClientIncidents::see(LocatedHit const& hit)
{
    HitSubject const& subject = hit.subject;
    if (hit.bug == "auto-commit-retries-deleted-topic")
        members_[hit.process].commit_rejected = hit.time;
    else if (hit.bug == "marker-skipped-without-metadata" &&
             !deleted_.contains(subject.partition->topic) &&
             transactions_[subject.transactional_id].unmarked.contains(*subject.partition))
        add_for_transactional_id(
            subject.transactional_id,
            {named_cause(hit.bug),
             fmt::format("the coordinator of {} skipped the marker for {} at {}, although the "
                         "partition existed",
                         subject.transactional_id, names_.partition(*subject.partition),
                         to_string(hit.time)),
             hit.time, std::string{broken_by_wrong_marker}});
}

bool ClientIncidents::uses_deleted_topic(Scenario const& scenario,
                                         std::string const& pipeline) const
{
    std::set<std::string> used;
    for (Workload const& workload : scenario.workloads)
        if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is);
            transform != nullptr && transform->group == pipeline) {
            used.insert(transform->topics.begin(), transform->topics.end());
            used.insert(transform->to.begin(), transform->to.end());
        }
    return std::any_of(deleted_.begin(), deleted_.end(),
                       [&](TopicId topic) { return used.contains(names_.topic(topic)); });
}

void ClientIncidents::finish(check::ClusterEnd const& end, Scenario const& scenario)
{
    constexpr sim::Duration still_retrying{5'000'000'000};
    Cause const blocked = named_cause("member-blocked-on-deleted-topic");
    Cause const retried = named_cause("auto-commit-retries-deleted-topic");
    for (auto const& [process, member] : members_) {
        Incident incident{.cause = blocked,
                          .evidence = {},
                          .time = {},
                          .invariants = "group-rebalance-ends group-owns-all",
                          .group = member.group};
        if (member.commit_rejected && !deleted_.empty() &&
            end.time - *member.commit_rejected < still_retrying) {
            if (auto_committing_groups(scenario).contains(member.group))
                incident.cause = retried;
            incident.evidence = fmt::format(
                "the offset commit of {} still failed with UNKNOWN_TOPIC_OR_PARTITION at {}",
                process, to_string(*member.commit_rejected));
        } else if (member.busy_since && uses_deleted_topic(scenario, member.group)) {
            incident.evidence = fmt::format(
                "{} uses a deleted topic, and has not finished the records that it polled at {}",
                process, to_string(*member.busy_since));
        }
        if (!member.group.empty() && !incident.evidence.empty())
            evidence_.incidents.push_back(std::move(incident));
    }
}

}  // namespace odradek::kafka::explain
