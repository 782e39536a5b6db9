#include "model/kafka/replica/slot_index.h"

#include <utility>

namespace odradek::kafka {

void SlotIndex::set(TopicPartition partition, std::uint32_t slot)
{
    last_ = {};
    std::uint64_t const key = in_one_word(partition);
    if (entries_[probe_index(key)].key == unused && ++used_ * 2 > entries_.size())
        for (Entry const& entry : std::exchange(entries_, std::vector<Entry>(entries_.size() * 2)))
            if (entry.key != unused)
                entries_[probe_index(entry.key)] = entry;
    entries_[probe_index(key)] = {key, slot};
}

}  // namespace odradek::kafka
