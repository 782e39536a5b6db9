// What brokers are told of the metadata: not the image alone, but where it changed.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/base/record/record.h"

namespace odradek::kafka {

class MetadataImage;

// What a stretch of the metadata log changed. Each list ascending, without repetition; a partition
// of a topic that was created is listed too.
struct MetadataDelta {
    Offset from{no_offset};  // First record.
    Offset to{no_offset};    // End, exclusive.
    std::vector<TopicPartition> partitions;
    std::vector<BrokerId> brokers;
    std::vector<TopicId> topics_created;
    std::vector<TopicId> topics_deleted;
    std::vector<std::string> configs;  // Resources: "topic orders".
    bool features{false};              // Some finalized feature level.
    // Until put_in_order() `partitions` are as they came, some of them twice: for who adds a
    // hundred batches before anybody looks.
    bool gathers{false};
    std::size_t came_in_order{0};  // So many of the first of them; more may have.

    bool empty() const;
    bool changes(TopicPartition partition) const;
    // Adds what a following batch changes; MetadataImage::apply does it, and adds what only the
    // image can tell.
    void add(RecordBatch const& batch);
    void add(TopicPartition partition);
    void put_in_order();
    // Of two images of one history.
    static MetadataDelta between(MetadataImage const& before, MetadataImage const& after);
};

}  // namespace odradek::kafka
