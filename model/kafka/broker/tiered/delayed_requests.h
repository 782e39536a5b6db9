// Fetch and ListOffsets requests that wait for remote readers. Their local partitions wait too.
// Sources: DelayedRemoteFetch, DelayedRemoteListOffsets.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "model/base/messages/list_offsets.h"
#include "model/kafka/broker/tiered/reader_pool.h"

namespace odradek::kafka::tiered {

class DelayedFetch {
public:
    DelayedFetch(ServiceContext const& at, ReaderPool& readers, RemoteFetch fetch);
    // Returns false when the response has been sent.
    bool poll(PollContext const& at, ReaderPool& readers);

private:
    RequestId request_;
    FetchResponse response_;
    std::map<TopicPartition, JobId> jobs_;
    Instant deadline_;
};

class DelayedListOffsets {
public:
    // Whether the request searches a tiered partition by time.
    static bool is_needed(ServiceContext const& at, ListOffsetsRequest const& request);

    DelayedListOffsets(TaskContext const& at, ReaderPool& readers, RequestId id,
                       ListOffsetsRequest const& request);
    // Returns false when the response has been sent.
    bool poll(PollContext const& at, ReaderPool& readers);

private:
    struct Lookup {
        std::size_t index{0};  // In the response.
        Offset readable_end;
        RemoteRead observation;
        std::optional<JobId> job{};
    };

    bool finish(PollContext const& at, ReaderPool& readers, Lookup const& lookup);

    RequestId request_;
    ListOffsetsResponse response_;  // At first, from the local logs.
    std::vector<Lookup> lookups_;
    Instant deadline_;
};

}  // namespace odradek::kafka::tiered
