// OffsetFetch (API key 9; KIP-447, KIP-709, KIP-848): where a group goes on. OffsetDelete (API key
// 47; KIP-496): it shall not know any more.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/tagged.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct FetchedOffset {
    TopicPartition partition;
    Offset offset{no_offset};  // -1: nothing was committed.
    Epoch leader_epoch{no_epoch};
    std::string metadata;
    Error error{Error::none};

    bool operator==(FetchedOffset const&) const = default;
};
DESCRIBE(FetchedOffset, partition, offset, leader_epoch, metadata, error)

struct OffsetFetchResponse {
    Error error{Error::none};
    std::vector<FetchedOffset> partitions;

    bool operator==(OffsetFetchResponse const&) const = default;
};
DESCRIBE(OffsetFetchResponse, error, partitions)

// A member of a group of KIP-848.
struct FetchingMember {
    std::string id;
    std::int32_t epoch{-1};

    bool operator==(FetchingMember const&) const = default;
};
DESCRIBE(FetchingMember, id, epoch)

struct OffsetFetchRequest {
    using Response = OffsetFetchResponse;
    static constexpr int api_key = 9;

    std::string group;
    // Who asks (version 9): in another epoch it is refused. By default: whoever it is.
    Tagged<FetchingMember> member{};
    // UNSTABLE_OFFSET_COMMIT for what an open transaction is about to commit.
    bool require_stable{false};
    bool all{false};  // Of every partition that the group has committed.
    std::vector<TopicPartition> partitions;

    bool operator==(OffsetFetchRequest const&) const = default;
};
DESCRIBE(OffsetFetchRequest, group, member, require_stable, all, partitions)

struct OffsetDeleteResponse {
    Error error{Error::none};
    std::vector<CommittedPartition> partitions;

    bool operator==(OffsetDeleteResponse const&) const = default;
};
DESCRIBE(OffsetDeleteResponse, error, partitions)

struct OffsetDeleteRequest {
    using Response = OffsetDeleteResponse;
    static constexpr int api_key = 47;

    std::string group;
    std::vector<TopicPartition> partitions;

    bool operator==(OffsetDeleteRequest const&) const = default;
};
DESCRIBE(OffsetDeleteRequest, group, partitions)

}  // namespace odradek::kafka
