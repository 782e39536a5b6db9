// The records of __share_group_state. A ShareSnapshot replaces the state of a share-partition, a
// ShareUpdate is merged into it, and a snapshot's tombstone deletes it. Source:
// ShareCoordinatorRecordHelpers, Share{Snapshot,Update}{Key,Value}.json.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/observations/share_coordinator.h"
#include "model/base/protocol/share_state.h"
#include "model/base/record_bytes/byte_reader.h"
#include "model/kafka/coordinator/coordinator_record.h"

namespace odradek::kafka::share {

struct StateRecord {
    bool is_snapshot{true};
    std::int32_t snapshot_epoch{0};
    ShareState state;
    // Wall-clock times of the snapshot. They differ if it only repeats an earlier state.
    std::int64_t created_ms{0};
    std::int64_t written_ms{0};

    // For the checkers; not serialized.
    ShareStateStored::Kind cause{ShareStateStored::Kind::snapshot};
    Epoch request_leader_epoch{no_epoch};
    std::int32_t request_state_epoch{-1};
    Offset initialized_at{no_offset};
};

CoordinatorRecord state_record(SharePartitionKey const& key, StateRecord value);
CoordinatorRecord state_tombstone(SharePartitionKey const& key);

// Parses a saved record. `key` is positioned after the group ID. `value` is null for a tombstone.
// The readers fail if the bytes are invalid.
sim::Ref<CoordinatorValue> decode_state_record(std::int16_t type, ByteReader& key,
                                               ByteReader* value);

SharePartitionKey state_key_of(CoordinatorRecord const& record);
StateRecord const* state_value_of(CoordinatorRecord const& record);  // Null for a tombstone.

}  // namespace odradek::kafka::share
