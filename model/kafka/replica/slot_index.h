// Maps a partition to its replica's slot (its index in the broker's PartitionTable). Memory grows
// with the partitions ever hosted, not with the size of their topics: one of 1,000 brokers may host
// 15 partitions of 5,000.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "model/base/protocol/types.h"

namespace odradek::kafka {

class SlotIndex {
public:
    static constexpr std::uint32_t none = 0xffffffff;

    std::uint32_t find(TopicPartition partition) const
    {
        // One event usually looks up the same partition several times.
        if (std::uint64_t const key = in_one_word(partition); key != last_.key)
            last_ = {key, entries_[probe_index(key)].slot};
        return last_.slot;
    }
    // Pass `none` to remove the mapping.
    void set(TopicPartition partition, std::uint32_t slot);

private:
    static constexpr std::uint64_t unused = UINT64_MAX;
    struct Entry {
        std::uint64_t key{unused};
        std::uint32_t slot{none};
    };

    // The index of the key's entry, or of the free entry where it would be inserted.
    std::size_t probe_index(std::uint64_t key) const
    {
        std::size_t const mask = entries_.size() - 1;
        auto place = static_cast<std::size_t>(key * 0x9e3779b97f4a7c15 >> 32) & mask;
        while (entries_[place].key != key && entries_[place].key != unused)
            place = (place + 1) & mask;
        return place;
    }

    // Open addressing; the size is a power of two and the load at most 1/2. Its order is never
    // used.
    std::vector<Entry> entries_ = std::vector<Entry>(16);
    mutable Entry last_;
    std::size_t used_{0};
};

}  // namespace odradek::kafka
