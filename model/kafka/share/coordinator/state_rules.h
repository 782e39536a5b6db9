// The share coordinator's decision about one share-partition of a request. Source:
// ShareCoordinatorShard.
#pragma once

#include <optional>
#include <string>

#include "model/base/messages/share_state.h"
#include "model/kafka/coordinator/coordinator_context.h"
#include "model/kafka/share/coordinator/state_store.h"

namespace odradek::kafka::share {

// `stored` is null for a share-partition that is not initialized.
Error validate_state_request(CoordinatorContext const& at, ShareStateOperation operation,
                             ShareStatePartition const& request, StoredState const* stored);

// The record that a valid request appends at `offset`, if it needs one.
std::optional<CoordinatorRecord> record_for(CoordinatorContext const& at,
                                            ShareStateOperation operation,
                                            SharePartitionKey const& key, ShareState const& request,
                                            StoredState const* stored, Offset offset);

}  // namespace odradek::kafka::share
