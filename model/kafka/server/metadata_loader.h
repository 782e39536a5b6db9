// What one process has applied of the metadata log: the image of everything that it knows to be
// committed, for whichever roles it runs. A transaction of the log is seen when it has ended, and
// not before. Source: MetadataLoader, MetadataBatchLoader; KIP-630, KIP-631, KIP-868.
#pragma once

#include <optional>
#include <vector>

#include "model/base/metadata/records.h"
#include "model/base/process/out.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka {

class MetadataLoader {
public:
    // `min_isr`: min.insync.replicas of this node's server.properties, which the facts about a
    // partition fall back to.
    explicit MetadataLoader(std::int32_t min_isr = 1) : min_isr_(min_isr) {}

    MetadataImage const& image() const { return image_; }
    // With what there is of a transaction that is open: for the controller.
    MetadataImage const& committed() const { return open_ ? *open_ : image_; }
    bool in_transaction() const { return open_.has_value(); }

    // Applies a batch that is committed. The leader of the quorum, which commits before anybody
    // else, states what it means; `leads` is its epoch.
    void apply(BatchRef const& batch, std::optional<Epoch> leads, Out& out);
    // Forgets everything for what a snapshot holds.
    void load(MetadataImage const& snapshot);
    // What was applied since it was last asked, as one delta: publishers get what came together at
    // once.
    std::optional<MetadataDelta> take_delta();

private:
    void apply_in_transaction(RecordBatch const& batch);
    void tell(RecordBatch const& batch, Out& out) const;

    std::int32_t min_isr_;
    MetadataImage image_;
    std::optional<MetadataImage> open_;     // With the transaction that has not ended,
    std::vector<MetadataRecord> in_doubt_;  // which has these records.
    MetadataImage told_;                    // As of the last delta.
    std::optional<MetadataDelta> delta_;
    // Before a snapshot was loaded, or a transaction ended, that nobody has been told of: the delta
    // is what lies between.
    std::optional<MetadataImage> before_;
};

}  // namespace odradek::kafka
