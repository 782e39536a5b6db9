// The records that a read_committed consumer could fetch now, derived from the brokers'
// observations. The final logs would not do, because retention may have deleted skipped records.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/observations/replicas.h"
#include "model/check/offset_ranges.h"

namespace odradek::kafka::serving {

class ReadableRecords {
public:
    struct Selection {
        check::OffsetRanges offsets;
        std::int64_t count{0};
        Offset first{no_offset};
        sim::Instant first_appended{sim::Instant::never()};
    };

    void observe(Observation const& observation, sim::Instant now);

    // Excludes markers, aborted records, and records that any replica has deleted or compacted.
    Selection select(TopicPartition partition, Offset from, Offset to = Offset{INT64_MAX}) const;
    Offset stable_end(TopicPartition partition) const;  // The last stable offset.
    std::int64_t count_aborted(TopicPartition partition, check::OffsetRanges const& among) const;
    // When the oldest record beyond a last stable offset was appended; never if there is none.
    sim::Instant oldest_unstable() const;
    // Since when every partition has had the same leader and a full ISR; never() if one is
    // degraded.
    sim::Instant healthy_since() const
    {
        return degraded_.empty() ? last_change_ : sim::Instant::never();
    }

private:
    struct Batch {
        Offset begin;
        Offset end;
        sim::Instant appended;
        ProducerId transaction{no_producer};
        bool aborted{false};
    };
    struct Partition {
        std::vector<Batch> batches;
        std::map<ProducerId, Offset> open_transactions;  // With their first offsets.
        check::OffsetRanges removed;
        Offset high_watermark{0};
        Epoch leader_epoch{no_epoch};

        std::size_t index_of(Offset offset) const;  // Of the first batch that ends after it.
        void truncate(Offset end);
        void append(RecordBatch const& batch, sim::Instant now);
        void compact(LogCompacted const& compacted);
    };

    void observe_log(Observation const& observation, sim::Instant now);

    std::map<TopicPartition, Partition> partitions_;
    std::set<TopicId> deleted_topics_;
    std::set<TopicPartition> degraded_;
    sim::Instant last_change_{};
};

// Adds the offsets in [from, to) that are not in `excluded`.
void add_offsets_except(check::OffsetRanges& target, std::int64_t from, std::int64_t to,
                        check::OffsetRanges const& excluded);

}  // namespace odradek::kafka::serving
