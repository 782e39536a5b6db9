// ShareFetch (API key 78) and ShareAcknowledge (79), with which a member of a share group acquires
// and acknowledges records (KIP-932, KIP-1206, KIP-1222). Both belong to the member's share
// session: epoch 0 opens it, each request adds 1, and -1 closes it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/produce.h"
#include "model/base/messages/tagged.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/share.h"
#include "model/base/protocol/types.h"
#include "model/base/record/record.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct AcknowledgementBatch {
    Offset first_offset;
    Offset last_offset;
    std::vector<AcknowledgeType> types;  // One for the whole range, or one per offset.

    bool operator==(AcknowledgementBatch const&) const = default;
};
DESCRIBE(AcknowledgementBatch, first_offset, last_offset, types)

struct ShareRequestPartition {
    TopicPartition partition;
    std::vector<AcknowledgementBatch> acknowledgements{};  // Ascending.

    bool operator==(ShareRequestPartition const&) const = default;
};
DESCRIBE(ShareRequestPartition, partition, acknowledgements)

// May include offsets of control records and compacted records, which the client acknowledges as
// gaps.
struct AcquiredRecords {
    Offset first_offset;
    Offset last_offset;
    std::int16_t delivery_count{1};

    bool operator==(AcquiredRecords const&) const = default;
};
DESCRIBE(AcquiredRecords, first_offset, last_offset, delivery_count)

struct ShareFetchPartitionResponse {
    TopicPartition partition;
    Error error{Error::none};
    Error acknowledge_error{Error::none};
    std::optional<LeaderHint> current_leader{};
    std::vector<BatchRef> batches{};  // Whole batches, which may include records not acquired.
    std::vector<AcquiredRecords> acquired{};

    bool operator==(ShareFetchPartitionResponse const&) const = default;
};
DESCRIBE(ShareFetchPartitionResponse, partition, error, acknowledge_error, current_leader, batches,
         acquired)

struct ShareFetchResponse {
    Error error{Error::none};
    sim::Duration acquisition_lock_timeout{};
    std::vector<ShareFetchPartitionResponse> partitions{};
    Tagged<sim::Duration> throttle_time{};

    bool operator==(ShareFetchResponse const&) const = default;
};
DESCRIBE(ShareFetchResponse, error, acquisition_lock_timeout, partitions, throttle_time)

struct ShareFetchRequest {
    using Response = ShareFetchResponse;
    static constexpr int api_key = 78;

    std::string group;
    std::string member_id;
    std::int32_t session_epoch{0};
    sim::Duration max_wait{500'000'000};
    std::int32_t min_bytes{1};
    std::int32_t max_bytes{52428800};
    std::int32_t max_records{500};
    std::int32_t batch_size{500};
    bool record_limit{false};  // share.acquire.mode; otherwise batch_optimized.
    // The request contains a RENEW and fetches nothing. The wait time and the byte and record
    // limits must then be 0.
    bool is_renew_ack{false};
    std::vector<ShareRequestPartition> partitions;  // New to the session, or acknowledged.
    std::vector<TopicPartition> forgotten;
    Tagged<std::vector<TopicId>> denied_topics{};  // By the authorizer. Ascending.

    bool operator==(ShareFetchRequest const&) const = default;
};
DESCRIBE(ShareFetchRequest, group, member_id, session_epoch, max_wait, min_bytes, max_bytes,
         max_records, batch_size, record_limit, is_renew_ack, partitions, forgotten, denied_topics)

struct ShareAcknowledgePartitionResponse {
    TopicPartition partition;
    Error error{Error::none};
    std::optional<LeaderHint> current_leader{};

    bool operator==(ShareAcknowledgePartitionResponse const&) const = default;
};
DESCRIBE(ShareAcknowledgePartitionResponse, partition, error, current_leader)

struct ShareAcknowledgeResponse {
    Error error{Error::none};
    sim::Duration acquisition_lock_timeout{};
    std::vector<ShareAcknowledgePartitionResponse> partitions{};

    bool operator==(ShareAcknowledgeResponse const&) const = default;
};
DESCRIBE(ShareAcknowledgeResponse, error, acquisition_lock_timeout, partitions)

struct ShareAcknowledgeRequest {
    using Response = ShareAcknowledgeResponse;
    static constexpr int api_key = 79;

    std::string group;
    std::string member_id;
    std::int32_t session_epoch{0};
    bool is_renew_ack{false};
    std::vector<ShareRequestPartition> partitions;
    Tagged<std::vector<TopicId>> denied_topics{};  // As in ShareFetchRequest.

    bool operator==(ShareAcknowledgeRequest const&) const = default;
};
DESCRIBE(ShareAcknowledgeRequest, group, member_id, session_epoch, is_renew_ack, partitions,
         denied_topics)

}  // namespace odradek::kafka
