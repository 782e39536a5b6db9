#include "model/kafka/replica/partition_table.h"

#include <algorithm>

#include <utility>

#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka {

PartitionTable::PartitionTable() = default;
PartitionTable::PartitionTable(PartitionTable const& other) = default;
PartitionTable::PartitionTable(PartitionTable&& other) noexcept = default;
PartitionTable& PartitionTable::operator=(PartitionTable const& other) = default;
PartitionTable& PartitionTable::operator=(PartitionTable&& other) noexcept = default;
PartitionTable::~PartitionTable() = default;

Log const* PartitionTable::log(TopicPartition partition) const
{
    Partition const* const hosted = find(partition);
    return hosted == nullptr ? nullptr : &hosted->log();
}

std::uint32_t PartitionTable::slot_of_file(sim::FileId file) const
{
    auto const owns = [&](std::uint32_t slot) {
        return slot < slots() && slots_[slot] && slots_[slot]->log().owns(file);
    };
    if (file.value < slots_by_file_.size() && owns(slots_by_file_[file.value]))
        return slots_by_file_[file.value];
    for (std::uint32_t slot = 0; slot < slots(); ++slot)
        if (owns(slot)) {
            if (slots_by_file_.size() <= file.value)
                slots_by_file_.resize(file.value + 1, none);
            return slots_by_file_[file.value] = slot;
        }
    return none;
}

std::vector<TopicPartition> PartitionTable::ids_of(TopicId topic) const
{
    std::vector<TopicPartition> ids;
    if (std::cmp_less(highest_partition_, size())) {
        for (TopicPartition id{topic, 0}; id.partition <= highest_partition_; ++id.partition)
            if (slot_of(id) != none)
                ids.push_back(id);
        return ids;
    }
    for_each_id([&](TopicPartition id) {
        if (id.topic == topic)
            ids.push_back(id);
    });
    std::sort(ids.begin(), ids.end());
    return ids;
}

std::uint32_t PartitionTable::add(Partition partition)
{
    highest_partition_ = std::max(highest_partition_, partition.id().partition);
    TopicPartition const id = partition.id();
    ENSURE(slot_of(id) == none, "a partition is hosted once");
    ENSURE(id.partition >= 0, "partitions are numbered from 0");
    std::uint32_t slot{};
    if (free_.empty()) {
        slot = slots();
        slots_.add(std::move(partition));
        ids_.push_back(id);
    } else {
        slot = free_.back();
        free_.pop_back();
        slots_[slot] = sim::Rare<Partition>(std::move(partition));
        ids_[slot] = id;
    }
    index_.set(id, slot);
    return slot;
}

void PartitionTable::remove(TopicPartition partition)
{
    std::uint32_t const slot = slot_of(partition);
    if (slot == none)
        return;
    index_.set(partition, none);
    ids_[slot].partition = -1;
    slots_[slot] = {};
    free_.push_back(slot);
}

void PartitionTable::forget_offline(TopicId topic)
{
    std::erase_if(offline_, [&](TopicPartition one) { return one.topic == topic; });
}

Error PartitionTable::why_missing(TopicPartition partition, std::optional<LeaderHint> const& leader,
                                  Error unknown) const
{
    if (is_offline(partition))
        return Error::kafka_storage_error;
    return leader ? Error::not_leader_or_follower : unknown;
}

}  // namespace odradek::kafka
