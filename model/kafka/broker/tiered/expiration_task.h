// A leader's periodic application of retention to the remote segments. It raises the log start
// offset before it deletes, and does not wait for followers. Source: RLMExpirationTask.
//
// Unlike Kafka: a cancelled task always ends. Kafka's can loop forever while it lists the segments
// of earlier epochs.
#pragma once

#include <optional>
#include <vector>

#include "model/kafka/broker/tiered/segment_deletion.h"

namespace odradek::kafka::tiered {

class ExpirationTask {
public:
    // Starts a run, which poll() continues until it returns false. `uploading` is the segment that
    // is being uploaded, or null. Retention stops before it.
    void begin(TaskContext const& at, Partition& partition, RemoteSegmentRef const& uploading);
    bool poll(TaskContext const& at, Partition const& partition);
    void cancel(TaskContext const& at);

private:
    // Expires the segments whose epochs all precede the leader epoch cache.
    void add_unreferenced(TaskContext const& at, Partition const& partition);

    std::vector<RemoteSegmentRef> expired_;
    std::size_t next_{0};
    bool checks_unreferenced_{false};  // The last step of this run is still to come.
    std::optional<SegmentDeletion> deletion_;
};

}  // namespace odradek::kafka::tiered
