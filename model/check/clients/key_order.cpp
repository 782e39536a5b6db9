#include "model/check/clients/key_order.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/groups.h"
#include "model/check/transactions/fates.h"

namespace odradek::kafka::check {

bool KeyOrderLaws::KeySample::keeps_partition(std::uint32_t client, std::uint64_t key,
                                              std::int32_t partition)
{
    constexpr std::size_t max_sampled_keys = 1024;
    std::uint16_t& last = last_[(key + std::uint64_t{101} * client) % last_.size()];
    for (std::size_t index = last; index != 0; index = sent_[index - 1].previous)
        if (SampledKey const& entry = sent_[index - 1]; entry.key == key && entry.client == client)
            return entry.partition == partition;
    if (sent_.size() < max_sampled_keys) {
        sent_.push_back({key, client, partition, last});
        last = static_cast<std::uint16_t>(sent_.size());
    }
    return true;
}

void KeyOrderLaws::see(Fact const& fact)
{
    if (auto const* consumed = get_if<RecordsConsumed>(&fact.is)) {
        FirstDeliveries& deliveries = polls_.of_client(consumed->client)[consumed->partition];
        std::int64_t from = consumed->from.value;
        auto const add = [&](std::int64_t to) {
            if (from < to)
                deliveries.polls.push_back({from, to, {fact.time, fact.event}});
        };
        deliveries.all.for_each(from, consumed->to.value,
                                [&](std::int64_t begin, std::int64_t end) {
                                    add(begin);
                                    from = end;
                                });
        add(consumed->to.value);
        deliveries.all.add(consumed->from.value, consumed->to.value);
    } else if (auto const* sent = get_if<RecordsSent>(&fact.is)) {
        std::optional<std::uint64_t> const key = sent->batch->key(0);
        if (key && (!sampled_keys_[sent->partition.topic].keeps_partition(
                        sent->client, *key, sent->partition.partition) ||
                    checks_every_key_))
            topics_with_moved_keys_.insert(sent->partition.topic);
    } else if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        polls_.join(assigned->client, assigned->group);
    } else if (auto const* change = get_if<PartitionChanged>(&fact.is)) {
        std::int32_t& partition_count = partitions_[change->partition.topic];
        if (change->partition.partition < partition_count)
            return;
        partition_count = change->partition.partition + 1;
        if (sampled_keys_.contains(change->partition.topic))
            topics_with_moved_keys_.insert(change->partition.topic);
    }
}

std::optional<Moment> KeyOrderLaws::first_delivery_time(Polls const& polls, Record const& record)
{
    FirstDeliveries const* const deliveries = polls.find(record.partition);
    if (deliveries == nullptr)
        return std::nullopt;
    std::vector<Poll> const& all = deliveries->polls;
    auto const next_poll =
        std::upper_bound(all.begin(), all.end(), record.offset.value,
                         [](std::int64_t offset, Poll const& poll) { return offset < poll.from; });
    if (next_poll == all.begin() || record.offset.value >= std::prev(next_poll)->to)
        return std::nullopt;
    return std::prev(next_poll)->at;
}

// Covers the records that every consumer can read at the end of the run.
KeyOrderLaws::ByKey KeyOrderLaws::keys_of(TopicId topic, ClusterEnd const& end) const
{
    ByKey keys;
    for (PartitionEnd const& partition : end.partitions) {
        ReplicaEnd const* const leader = partition.partition.topic != topic
                                             ? nullptr
                                             : end.replica(partition.partition, partition.leader);
        if (leader == nullptr)
            continue;
        for (auto const& [batch, fate] : fates_of(*leader))
            for (std::int32_t index = 0; batch->synthetic() && index < batch->record_count; ++index)
                if (auto const key = batch->key(index); key && fate == Fate::committed)
                    keys[{batch->client, *key}].push_back(
                        {batch->record(index).number, partition.partition, batch->offset(index)});
    }
    for (auto& [key, records] : keys)
        std::stable_sort(records.begin(), records.end(),
                         [](Record const& a, Record const& b) { return a.number < b.number; });
    return keys;
}

void KeyOrderLaws::check_reader_order(ReaderName const& reader, Polls const& polls,
                                      ByKey const& keys, Names const& names,
                                      Verdicts& verdicts) const
{
    std::string const reader_name =
        reader.group.empty() ? names.client(reader.client) : "group " + reader.group;
    auto const is_before = [](Moment a, Moment b) {
        return std::pair(a.time, a.event) < std::pair(b.time, b.event);
    };
    for (auto const& [key, records] : keys) {
        // Among the records sent earlier, the one that was delivered last.
        Record const* latest = nullptr;
        Moment latest_at;
        for (Record const& record : records) {
            std::optional<Moment> const at = first_delivery_time(polls, record);
            if (!at)
                continue;
            verdicts.exercised(law("key-order"));
            bool const same_partition = latest != nullptr && latest->partition == record.partition;
            bool const later = latest == nullptr || (same_partition ? record.offset > latest->offset
                                                                    : !is_before(*at, latest_at));
            if (later) {
                latest = &record;
                latest_at = *at;
                continue;
            }
            auto const name = [&, client = key.first](Record const& named) {
                return fmt::format("{} (offset {} of {})", names.record({client, named.number}),
                                   named.offset.value, names.partition(named.partition));
            };
            // Only the second of the two deliveries makes it a violation.
            verdicts.violated(
                law("key-order"),
                violation_of(
                    record.partition, is_before(*at, latest_at) ? latest_at : *at, 1,
                    fmt::format(
                        "{} received {} before {}, which was sent earlier with the same key",
                        reader_name, name(record), name(*latest)),
                    {{*at, fmt::format("{} receives {}", reader_name, name(record))},
                     {latest_at, fmt::format("{} receives {}", reader_name, name(*latest))}}),
                {{key.first, record.number}, {key.first, latest->number}});
        }
    }
}

// A topic needs no full check if every key stays in one partition and each producer's batches are
// in send order, because no consumer can then receive a key's records out of order.
void KeyOrderLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts)
{
    polls_.for_each([](ReaderName const&, Polls& polls) {
        polls.for_each([](TopicPartition, FirstDeliveries& deliveries) {
            auto const ascends = [](Poll const& a, Poll const& b) { return a.from < b.from; };
            if (!std::is_sorted(deliveries.polls.begin(), deliveries.polls.end(), ascends))
                std::sort(deliveries.polls.begin(), deliveries.polls.end(), ascends);
        });
    });
    std::set<TopicId> suspect_topics = topics_with_moved_keys_;
    for (PartitionEnd const& partition : end.partitions) {
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader == nullptr || !sampled_keys_.contains(partition.partition.topic))
            continue;
        std::map<std::uint32_t, std::uint64_t> last;
        for (BatchRef const& batch : leader->batches.one_by_one()) {
            if (!batch->synthetic())
                continue;
            verdicts.exercised(law("key-order"));
            std::uint64_t& previous = last.try_emplace(batch->client, 0).first->second;
            if (batch->first_number < previous)
                suspect_topics.insert(partition.partition.topic);
            previous = batch->first_number;
        }
    }
    for (TopicId const topic : suspect_topics) {
        ByKey const keys = keys_of(topic, end);
        polls_.for_each([&](ReaderName const& reader, Polls const& polls) {
            check_reader_order(reader, polls, keys, names, verdicts);
        });
    }
}

}  // namespace odradek::kafka::check
