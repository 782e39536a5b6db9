// Deletes all remote segments of partitions whose topic was deleted or is no longer tiered, one
// partition at a time. Kafka tries once, in the thread that applies cluster metadata.
// Source: RemoteLogManager.stopPartitions.
#pragma once

#include <deque>
#include <optional>

#include "model/kafka/broker/tiered/segment_deletion.h"

namespace odradek::kafka::tiered {

class LogRemovals {
public:
    // The partition's metadata must be assigned. It is unassigned afterwards.
    void add(TaskContext const& at, TopicPartition partition, RemoteDeletionReason reason);
    void poll(TaskContext const& at);
    bool blocks_metadata() const { return !once_.empty(); }

private:
    struct Removal {
        TopicPartition partition;
        RemoteDeletionReason reason{};
        std::optional<SegmentDeletion> deletion{};
        Instant retry_at{};

        Progress poll(TaskContext const& at);
    };

    std::deque<Removal> once_;
    std::deque<Removal> retried_;  // With the switch remote-deletion-is-retried.
};

}  // namespace odradek::kafka::tiered
