// Restarts a follower's log after a remote segment, with the leader epochs and the producer state
// that were uploaded with that segment. Sources: TierStateMachine, AbstractFetcherThread; KIP-1023.
//
// Unlike Kafka: while a rebuild or the deletion of a remote log blocks the broker's metadata
// thread, Metadata responses show the state before the blocked update, not after it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "model/base/messages/list_offsets.h"
#include "model/kafka/broker/tiered/task_context.h"
#include "model/kafka/replica/remote_requests.h"

namespace odradek::kafka::tiered {

class ReplicaRebuild {
public:
    explicit ReplicaRebuild(RebuildRequest const& request) : request_(request) {}
    // Returns false when the fetcher has been released.
    bool poll(TaskContext const& at);

private:
    // The response that it waits for.
    enum class Stage : std::uint8_t {
        none,
        log_start,
        pending_upload,
        local_start,
        previous_epoch,
        leader_epochs,
        producer_snapshot,
        log_end
    };

    void list_offset(TaskContext const& at, Partition const& partition, Stage stage,
                     std::int64_t timestamp);
    void on_reply(TaskContext const& at, Partition& partition, CallClient::Reply const& reply);
    void on_offset(TaskContext const& at, Partition& partition,
                   ListOffsetsPartitionResponse const& response);
    void find_epoch(TaskContext const& at, Partition& partition);
    void find_segment(TaskContext const& at, Partition& partition);
    void on_download(TaskContext const& at, Partition& partition, SegmentObjects const& objects);
    void empty_log(TaskContext const& at, Partition& partition, Offset next);
    void fail(TaskContext const& at, Partition const& partition, std::string_view reason,
              Error error = Error::unknown_server_error);

    RebuildRequest request_;
    Stage stage_{Stage::none};
    CallId call_{no_call};
    bool skips_uploaded_{false};  // Skips all records that are in the remote store (KIP-1023).
    Offset log_start_;
    Offset first_fetched_;  // The rebuild needs the segment with the offset before this one.
    Epoch epoch_;
    std::optional<Error> outcome_;
};

}  // namespace odradek::kafka::tiered
