#include "model/causes/coordinator_scope.h"

#include <algorithm>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/observations/clients.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/replicas.h"
#include "model/base/protocol/share_state.h"
#include "model/kafka/coordinator/coordinator_record.h"
#include "model/kafka/coordinator/internal_topic.h"

namespace odradek::kafka::explain {

void CoordinatorScope::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        RecordBatch const& batch = *append->batch;
        if (!append->as_leader || !batch.transactional)
            return;
        written_partitions_.emplace(batch.producer_id, append->partition);
        // Only its offsets link an external producer to a group.
        for_each_coordinator_record(batch, [&](CoordinatorRecord const& record) {
            committed_groups_.emplace(batch.producer_id, record.name);
        });
    } else if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        group_of_client_[assigned->client] = assigned->group;
    } else if (auto const* ready = get_if<TransactionalProducerReady>(&fact.is)) {
        owners_[ready->transactional_id].clients.insert(ready->client);
        owners_[ready->transactional_id].producers.insert(ready->producer_id);
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        owners_[began->transactional_id].clients.insert(began->client);
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        owners_[change->transactional_id].producers.insert(change->producer_id);
    } else if (auto const* topic = get_if<TopicCreated>(&fact.is)) {
        partition_counts_[topic->topic] = topic->partitions;
    }
}

std::string CoordinatorScope::group_of(check::Subject const& subject) const
{
    if (subject.group.empty() && subject.client && group_of_client_.contains(*subject.client))
        return group_of_client_.at(*subject.client);
    return subject.group;
}

bool CoordinatorScope::commits_for(Owner const& owner, std::string const& group) const
{
    auto const is_member = [&](std::uint32_t client) {
        return group_of({.client = client}) == group;
    };
    auto const has_offsets = [&](ProducerId id) { return committed_groups_.contains({id, group}); };
    return std::ranges::any_of(owner.clients, is_member) ||
           std::ranges::any_of(owner.producers, has_offsets);
}

bool CoordinatorScope::stores(TopicPartition log, std::string const& key) const
{
    // The keys of a partition that was added later are unknown.
    auto const count = partition_counts_.find(log.topic);
    return count == partition_counts_.end() || log.partition >= count->second ||
           internal_partition_of(key, count->second) == log.partition;
}

// A marker decides only its own producer's records and offsets. The final read continues past an
// open transaction, so the records of other producers do not count as lost.
bool CoordinatorScope::transaction_affects(std::string const& id,
                                           check::Violation const& violation) const
{
    if (!owners_.contains(id))
        return false;
    Owner const& owner = owners_.at(id);
    check::Subject const& subject = violation.subject;
    if (subject.producer != no_producer)
        return owner.producers.contains(subject.producer);
    // The members of a group continue from each other's offsets.
    if (std::string const group = group_of(subject);
        !group.empty() && has_trait(violation.name, Law::spans_partitions))
        return commits_for(owner, group);
    if (subject.client)
        return owner.clients.contains(*subject.client);
    return std::ranges::any_of(owner.producers, [&](ProducerId producer) {
        return written_partitions_.contains({producer, violation.partition});
    });
}

bool CoordinatorScope::transaction_log_affects(TopicPartition log,
                                               check::Violation const& violation) const
{
    return std::ranges::any_of(owners_, [&](auto const& owner) {
        return stores(log, owner.first) && transaction_affects(owner.first, violation);
    });
}

bool CoordinatorScope::group_log_affects(TopicPartition log,
                                         check::Violation const& violation) const
{
    std::string const group = group_of(violation.subject);
    return violation.subject.producer == no_producer && !group.empty() && stores(log, group);
}

bool CoordinatorScope::share_log_affects(TopicPartition log,
                                         check::Violation const& violation) const
{
    return stores(log, share_coordinator_key(violation.subject.group, violation.partition));
}

}  // namespace odradek::kafka::explain
