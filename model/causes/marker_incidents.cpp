#include "model/causes/marker_incidents.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"

namespace odradek::kafka::explain {

void MarkerIncidents::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is))
        on_append(fact.time, *append);
    else if (auto const* acknowledgement = get_if<RecordsAcknowledged>(&fact.is))
        on_send_completed(acknowledgement->client);
    else if (auto const* failure = get_if<RecordsFailed>(&fact.is))
        on_send_completed(failure->client);
    else if (auto const* began = get_if<TransactionBegan>(&fact.is))
        ids_[began->transactional_id].early_ends.clear();
    else if (auto const* change = get_if<TransactionStateChanged>(&fact.is))
        on_state(fact.time, *change);
    else if (auto const* topic = get_if<TopicDeleted>(&fact.is))
        deleted_.insert(topic->topic);
}

void MarkerIncidents::on_state(sim::Instant time, TransactionStateChanged const& change)
{
    TransactionalId& owner = ids_[change.transactional_id];
    bool const commits = change.to == TransactionState::prepare_commit;
    // A timeout, a fencing and transaction.version 2 all bump the epoch.
    if ((commits || change.to == TransactionState::prepare_abort) &&
        owner.state.to == TransactionState::ongoing &&
        change.producer_epoch == owner.state.producer_epoch) {
        owner.keeps_epoch = true;
        Incident incident{
            named_cause("late-end-without-epochs"),
            fmt::format("broker-{} {} a transaction of {} at {}, which its producer had "
                        "not requested",
                        change.broker.value, commits ? "committed" : "aborted",
                        change.transactional_id, to_string(time)),
            time, fmt::format("{} fenced-is-told", broken_by_wrong_marker)};
        auto const& latest = transactions_.of(change);
        auto& incidents =
            latest.commit_requested == commits ? owner.early_ends : evidence_.incidents;
        incidents.push_back(
            limited_to(latest.id, {latest.contents}, std::nullopt, std::move(incident)));
    }
    owner.state = change;
}

void MarkerIncidents::on_send_completed(std::uint32_t client)
{
    if (auto const* const latest = transactions_.of_client(client))
        for (Incident& incident : std::exchange(ids_[latest->id].early_ends, {}))
            evidence_.incidents.push_back(std::move(incident));
}

void MarkerIncidents::on_append(sim::Instant time, RecordsAppended const& append)
{
    auto const* const latest = transactions_.of(append);
    if (latest == nullptr)
        return;
    TransactionalId& owner = ids_[latest->id];
    if (!append.batch->control) {
        auto& unmarked = owner.unmarked[append.partition];
        if (unmarked.empty() || unmarked.back() != latest->contents)
            unmarked.push_back(latest->contents);
        return;
    }
    // A late marker of an earlier transaction ends the data of an ongoing one with the same epoch.
    auto const ended = owner.unmarked.extract(append.partition);
    if (!ended || !owner.keeps_epoch || owner.state.to != TransactionState::ongoing ||
        owner.state.producer_epoch != append.batch->producer_epoch)
        return;
    auto& incidents = latest->commit_requested.has_value() ? owner.early_ends : evidence_.incidents;
    incidents.push_back(limited_to(
        latest->id, ended.mapped(), append.partition,
        {named_cause("late-end-without-epochs"),
         fmt::format("a marker ended a transaction of {} in {} at {}, while it was still ongoing",
                     latest->id, names_.partition(append.partition), to_string(time)),
         time, std::string{broken_by_wrong_marker}}));
}

void MarkerIncidents::see(LocatedHit const& hit)
{
    if (hit.bug != "marker-skipped-without-metadata")
        return;
    std::string const& id = hit.subject.transactional_id;
    TopicPartition const partition = *hit.subject.partition;
    auto const& unmarked = ids_[id].unmarked;
    if (!deleted_.contains(partition.topic) && unmarked.contains(partition))
        evidence_.incidents.push_back(limited_to(
            id, unmarked.at(partition), partition,
            {named_cause(hit.bug),
             fmt::format("the coordinator of {} skipped the marker for {} at {}, although the "
                         "partition existed",
                         id, names_.partition(partition), to_string(hit.time)),
             hit.time, std::string{broken_by_wrong_marker}}));
}

}  // namespace odradek::kafka::explain
