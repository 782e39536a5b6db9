// The work that the replica manager passes to the broker's tiered storage service.
#pragma once

#include <cstdint>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/process/out.h"

namespace odradek::kafka {

// Source: RemoteStorageFetchInfo.
struct RemoteReadRequest {
    TopicPartition partition;
    Offset offset;
    std::uint64_t max_bytes{0};
    bool at_least_one{false};  // Return the first batch even if it exceeds `max_bytes`.
    bool read_committed{false};
};

// A consumer's fetch whose response is complete, except for the records in the remote store.
struct RemoteFetch {
    RequestId request;
    FetchResponse response;
    std::vector<RemoteReadRequest> reads;
};

// The service sets the flags before each fetch, and takes the fetches after it.
struct RemoteFetchQueue {
    bool throttled{false};
    bool reads_all_partitions{false};  // KAFKA-14915; otherwise only the first.
    bool reserves_bytes{false};        // KAFKA-19462: a remote read counts for fetch.max.bytes.
    std::vector<RemoteFetch> fetches;
};

// A follower must restart its log after a remote segment. Its fetcher waits meanwhile.
struct RebuildRequest {
    TopicPartition partition;
    NodeId leader;
};

}  // namespace odradek::kafka
