// The offsets that compaction, retention or DeleteRecords have removed from at least one replica so
// far. Replicas clean their logs independently and a topic's policy can change, so the final log
// does not show which records a consumer could fetch earlier. Whether a removal was correct is
// checked in compaction.h, storage.h and deletion.h.
#pragma once

#include <map>

#include "model/check/history.h"
#include "model/check/offset_ranges.h"

namespace odradek::kafka::check {

class Removals {
public:
    void see(Fact const& fact);
    OffsetRanges const& of(TopicPartition partition) const;
    // Adds the removed offsets in [from, to) to `target`.
    void copy(TopicPartition partition, Offset from, Offset to, OffsetRanges& target) const
    {
        of(partition).for_each(from.value, to.value, [&](std::int64_t begin, std::int64_t end) {
            target.add(begin, end);
        });
    }
    // The offsets that retention deleted. Empty for a compacted partition, where compaction may
    // have removed their records first.
    std::pair<Offset, Offset> expired(TopicPartition partition) const;
    bool any(TopicPartition partition) const { return of(partition).count(0, INT64_MAX) != 0; }

private:
    struct Partition {
        OffsetRanges removed;
        bool compacted{false};
        Offset deleted_to{0};  // By an operator.
    };

    std::map<TopicPartition, Partition> partitions_;
};

}  // namespace odradek::kafka::check
