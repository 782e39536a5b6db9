// The state that the records of one partition of __share_group_state add up to. Source:
// ShareCoordinatorShard.replay, PersisterStateBatchCombiner, ShareCoordinatorOffsetsManager.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "model/kafka/share/coordinator/state_records.h"

namespace odradek::kafka::share {

// Returns ascending, disjoint ranges from `start` on. In an overlap, the higher delivery count
// wins, and then the higher state, regardless of which was written first.
std::vector<ShareStateBatch> combine_batches(std::vector<ShareStateBatch> stored,
                                             std::vector<ShareStateBatch> const& added,
                                             Offset start);

struct StoredState {
    StateRecord merged;  // The last snapshot with all later updates.
    // The highest leader epoch of any record. Unlike `merged`, it survives an offset reset.
    Epoch leader_fence{no_epoch};
    std::int32_t updates{0};
    Offset snapshot_offset{no_offset};
    Offset last_offset{no_offset};
};

class StateStore {
public:
    explicit StateStore(std::int32_t updates_per_snapshot = 0)
        : updates_per_snapshot_(updates_per_snapshot)
    {
    }

    void apply(CoordinatorRecord const& record, Offset offset);
    // `end` is the offset after the batch's last record.
    void apply(RecordBatch const& batch, Offset end);

    std::map<SharePartitionKey, StoredState> const& all() const { return states_; }
    StoredState const* find(SharePartitionKey const& key) const;
    // The records before this offset are not needed to rebuild the state.
    Offset redundant_before() const;

private:
    std::int32_t updates_per_snapshot_;
    std::map<SharePartitionKey, StoredState> states_;
    Offset last_tombstone_{0};
};

}  // namespace odradek::kafka::share
