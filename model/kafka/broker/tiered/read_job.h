// The work of one remote reader thread: a fetch from one remote segment, or a lookup by timestamp.
// Sources: RemoteLogManager.read, findOffsetByTimestamp.
//
// Unlike Kafka before 4.0, a lookup by timestamp does not block a request handler thread.
#pragma once

#include <cstdint>
#include <optional>

#include "model/kafka/broker/tiered/index_cache.h"
#include "model/kafka/replica/remote_requests.h"

namespace odradek::kafka::tiered {

struct ReadResult {
    FetchPartitionResponse response;          // The error, or the records and aborted transactions.
    std::optional<TimestampAndOffset> found;  // A lookup's result; if empty, the local log decides.
};

class ReadJob {
public:
    // With a timestamp, the request's offset is the log start offset when the lookup arrived.
    ReadJob(RemoteReadRequest const& request, std::optional<std::int64_t> timestamp_ms)
        : request_(request), timestamp_ms_(timestamp_ms)
    {
    }

    // Returns false when the result is complete.
    bool poll(TaskContext const& at, IndexCache& indexes);
    void fail(Error error);

    RemoteReadRequest const& request() const { return request_; }
    bool is_lookup() const { return timestamp_ms_.has_value(); }
    bool finished() const { return stage_ == Stage::finished; }
    ReadResult const& result() const { return result_; }

private:
    enum class Stage : std::uint8_t { locating, indexing, reading, collecting_aborted, finished };

    // Returns false if the job has to wait.
    bool step(TaskContext const& at, IndexCache& indexes, RemoteLog const& remote);
    void await_metadata(TaskContext const& at);
    void locate(RemoteLog const& remote);
    // Both return the number of bytes to download.
    std::uint64_t select_batches(RemoteLog const& remote);
    std::uint64_t find_timestamp();
    void on_downloaded(RemoteLog const& remote);
    // Returns true if later indexes cannot add to the list.
    bool add_aborted(TransactionIndex const& index);
    void next_transaction_index(TaskContext const& at, RemoteLog const& remote);

    RemoteReadRequest request_;
    std::optional<std::int64_t> timestamp_ms_;
    Stage stage_{Stage::locating};
    std::optional<Instant> metadata_deadline_;
    RemoteSegmentRef segment_;
    IndexLoad load_;
    CallId call_{no_call};
    ReadResult result_;
};

}  // namespace odradek::kafka::tiered
