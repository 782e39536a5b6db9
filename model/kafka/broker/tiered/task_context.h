// The resources and common steps of the remote log manager's tasks.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "model/base/words/tiered/remote_log.h"
#include "model/kafka/broker/tiered/metadata_manager.h"
#include "model/kafka/replica/replica_manager.h"
#include "model/kafka/tiered/remote_log.h"
#include "model/kafka/tiered/segment_objects.h"

namespace odradek::kafka::tiered {

using StoreOperation = RemoteStoreRequest::Operation;
using StoreStatus = RemoteStoreResponse::Status;

struct TaskContext : PollContext {
    MetadataManager& metadata;
    CallClient& calls;
    NodeId store;

    CallId call_store(StoreOperation operation, RemoteSegmentRef const& segment,
                      RemotePayload payload = {}, std::uint64_t read_bytes = 0) const;
    // A lost connection is reported as a failure.
    std::optional<RemoteStoreResponse> store_response(CallId& call) const;

    // The partition's metadata must be ready.
    RemoteLog remote_log(Partition const& partition) const;
    // Fails if the offset is above the high watermark.
    bool raise_log_start(Partition& partition, Offset start, LogStartReason reason) const;
    void update_highest_remote_offset(Partition& partition, Offset offset) const;

    void observe(RemoteSegmentChanged::Step step, RemoteSegmentRef const& segment,
                 RemoteDeletionReason reason = {}) const;
    void note(words::RemoteSegmentStep::Kind kind, RemoteSegment const& segment,
              std::string_view reason = {}) const;
    void announce_deletion(RemoteSegmentRef const& segment, RemoteDeletionReason reason) const;
};

inline constexpr std::string_view store_failed = "the call to the remote store failed";
inline constexpr std::string_view metadata_write_failed =
    "the write to __remote_log_metadata failed";
inline constexpr std::string_view task_cancelled = "the task was cancelled";

}  // namespace odradek::kafka::tiered
