// Follows a running cluster, and writes the entries that keep a SavedState equal to its committed
// state. It does not change the run.
#pragma once

#include <functional>
#include <map>
#include <string_view>

#include "model/cluster/cluster.h"
#include "model/kafka/metadata/image.h"
#include "model/serving/restore/saved_state.h"

namespace odradek::kafka {
class Log;
class Partition;
}  // namespace odradek::kafka

namespace odradek::kafka::restore {

class StateCapture {
public:
    // `write` must apply its entry to `saved` before it returns.
    using Write = std::function<void(std::string_view entry)>;
    StateCapture(Cluster const& cluster, SavedState const& saved, Write write)
        : cluster_(cluster), saved_(saved), write_(std::move(write))
    {
    }

    // Must be called before the next event, because a leader may crash in that event.
    void see(Observation const& observation);
    // After this call, the entries so far describe a consistent state.
    void write_metadata();

private:
    struct Epochs {
        Epoch leader{no_epoch};
        Epoch compacted{no_epoch};
    };

    void adopt_if_newer(MetadataImage const& image);
    // Null unless the broker is the latest leader of the partition.
    Partition const* follow_leader(BrokerId broker, TopicPartition id);
    void follow_compaction(BrokerId broker, TopicPartition id, Offset from, Offset to);
    void copy_batches(TopicPartition id, Log const& log, Offset from, Offset to);
    bool is_settling() const { return cluster_.now() > cluster_.settle_begin(); }

    Cluster const& cluster_;
    SavedState const& saved_;
    Write write_;
    MetadataImage image_;
    bool image_changed_{false};
    std::map<TopicPartition, Epochs> epochs_;
};

}  // namespace odradek::kafka::restore
