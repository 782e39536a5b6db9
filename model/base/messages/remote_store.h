// The calls of a broker's RemoteStorageManager to the remote store. They are not part of Kafka's
// protocol. The store works on many requests at once, and responds in any order.
#pragma once

#include <cstdint>

#include "model/base/observations/tiered.h"

namespace odradek::kafka {

// The objects of one segment. model/kafka/tiered/segment_objects.h has the contents.
struct RemoteObjects : sim::Shared {};
DESCRIBE_EMPTY(RemoteObjects)

// The objects travel by reference; only `bytes` counts on the network.
struct RemotePayload {
    sim::Ref<RemoteObjects> objects{};
    std::uint64_t bytes{0};
    bool operator==(RemotePayload const&) const = default;
};
DESCRIBE(RemotePayload, objects, bytes)
inline std::uint64_t wire_size_of(RemotePayload const& payload) { return payload.bytes; }

struct RemoteStoreResponse {
    enum class Status : std::uint8_t { ok, not_found, failed, retriable };
    Status status{Status::ok};
    RemotePayload payload{};
    bool operator==(RemoteStoreResponse const&) const = default;
};
DESCRIBE(RemoteStoreResponse, status, payload)

struct RemoteStoreRequest {
    enum class Operation : std::uint8_t {
        upload_part,
        upload,  // The last part, which makes the objects visible.
        abort_upload,
        read_segment,
        read_offset_index,
        read_time_index,
        read_transaction_index,
        read_leader_epochs,
        read_producer_snapshot,
        remove,
    };
    BrokerId broker;
    Operation operation{};
    RemoteSegmentRef segment;
    RemotePayload payload{};
    std::uint64_t read_bytes{0};  // read_segment
    bool operator==(RemoteStoreRequest const&) const = default;
};
DESCRIBE(RemoteStoreRequest, broker, operation, segment, payload, read_bytes)

}  // namespace odradek::kafka
