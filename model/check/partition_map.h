// An ordered map by partition, whose repeated lookups need no search. Unlike ByPartition, it has
// only the partitions that were added, and references stay valid.
#pragma once

#include <bit>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "model/base/protocol/types.h"

namespace odradek::kafka::check {

template <class T>
class PartitionMap {
public:
    PartitionMap() = default;
    PartitionMap(PartitionMap const& other) : entries_(other.entries_) {}
    PartitionMap(PartitionMap&&) noexcept = default;
    PartitionMap& operator=(PartitionMap other) noexcept
    {
        entries_.swap(other.entries_);
        cache_.swap(other.cache_);
        return *this;
    }
    ~PartitionMap() = default;

    // Adds T(arguments...) if the partition is missing.
    template <class... Arguments>
    T& get(TopicPartition id, Arguments&&... arguments)
    {
        if (cache_.size() <= 2 * entries_.size())
            cache_.assign(std::bit_ceil(2 * entries_.size() + 1), nullptr);
        constexpr std::uint64_t topic_stride = 0x9e3779b1;
        Entry*& slot =
            cache_[(id.topic.value * topic_stride + static_cast<std::uint32_t>(id.partition)) &
                   (cache_.size() - 1)];
        if (slot == nullptr || slot->first != id)
            slot = &*entries_.try_emplace(id, std::forward<Arguments>(arguments)...).first;
        return slot->second;
    }
    T& operator[](TopicPartition id) { return get(id); }

    bool contains(TopicPartition id) const { return entries_.contains(id); }
    T const& at(TopicPartition id) const { return entries_.at(id); }
    auto find(TopicPartition id) { return entries_.find(id); }
    auto find(TopicPartition id) const { return entries_.find(id); }
    auto begin() { return entries_.begin(); }
    auto begin() const { return entries_.begin(); }
    auto end() { return entries_.end(); }
    auto end() const { return entries_.end(); }
    std::size_t size() const { return entries_.size(); }
    bool empty() const { return entries_.empty(); }

private:
    using Entry = std::pair<TopicPartition const, T>;

    std::map<TopicPartition, T> entries_;
    std::vector<Entry*> cache_;  // Direct-mapped; its size is a power of two.
};

}  // namespace odradek::kafka::check
