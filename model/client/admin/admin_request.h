// The requests that an admin client accepts, and their results.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "model/base/messages/alter_client_quotas.h"
#include "model/base/messages/alter_partition_reassignments.h"
#include "model/base/messages/alter_replica_log_dirs.h"
#include "model/base/messages/create_partitions.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/delete_topics.h"
#include "model/base/messages/describe_log_dirs.h"
#include "model/base/messages/elect_leaders.h"
#include "model/base/messages/groups/describe_groups.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/messages/groups/share_group.h"
#include "model/base/messages/incremental_alter_configs.h"
#include "model/base/messages/list_offsets.h"
#include "model/base/messages/list_partition_reassignments.h"
#include "model/base/messages/quorum/add_raft_voter.h"
#include "model/base/messages/quorum/remove_raft_voter.h"
#include "model/base/messages/transactions/write_txn_markers.h"
#include "model/base/messages/unregister_broker.h"
#include "model/base/messages/update_features.h"
#include "model/base/process/message.h"
#include "model/base/protocol/topic_operation.h"
#include "sim/id.h"
#include "sim/time.h"

namespace odradek::kafka {

// Deletes the records before an offset (KIP-107). -1 means the high watermark.
struct DeleteRecordsOrder {
    struct Partition {
        std::string topic;
        std::int32_t partition{0};
        Offset before;
    };
    std::vector<Partition> partitions;
};

// Looks up offsets by timestamp, or by a special value from messages/list_offsets.h.
struct ListOffsetsOrder {
    struct Partition {
        std::string topic;
        std::int32_t partition{0};
        std::int64_t timestamp{latest_timestamp};
    };
    std::vector<Partition> partitions;
    bool read_committed{false};
};

// Describes the log directories of these brokers.
struct DescribeLogDirsOrder {
    std::vector<BrokerId> brokers;
};

// Lists the groups that these brokers coordinate.
struct ListGroupsOrder {
    std::vector<BrokerId> brokers;
};

// Moves replicas between the log directories of their brokers (KIP-113).
struct AlterReplicaLogDirsOrder {
    struct Replica {
        BrokerId broker;
        ReplicaLogDir move;
    };
    std::vector<Replica> replicas;
    bool awaits_replicas{false};  // Retries REPLICA_NOT_AVAILABLE, like kafka-reassign-partitions.
};

using BrokerOrder = std::variant<DeleteRecordsOrder, ListOffsetsOrder, DescribeLogDirsOrder,
                                 ListGroupsOrder, AlterReplicaLogDirsOrder>;

// The result for one partition or one broker.
struct BrokerAnswer {
    std::string topic;
    std::int32_t partition{0};
    BrokerId broker{no_broker};  // Set instead of the partition in a per-broker result.
    Error error{Error::none};    // REQUEST_TIMED_OUT if no final response arrived in time.
    Error last{Error::none};     // The last retriable error before that timeout.
    Offset offset{no_offset};    // The low watermark, or the offset that was looked up.
    std::int64_t timestamp{no_timestamp};
    Epoch leader_epoch{no_epoch};
    std::vector<DescribedLogDir> log_dirs;
    std::vector<ListedGroup> groups;

    bool operator==(BrokerAnswer const&) const = default;
};

struct GroupOrder {
    std::string group;
    std::variant<DescribeGroupsRequest, OffsetFetchRequest, OffsetCommitRequest,
                 OffsetDeleteRequest, DeleteGroupsRequest, ShareGroupAdminRequest>
        request;
};

struct AdminResult {
    std::uint32_t request{0};  // The number assigned when the request was submitted.
    std::string what;          // "create topic orders"
    Error error{Error::none};  // The error of the request, or of its first failed partition.
    std::string message;
    ElectLeadersResponse elected;                           // Election results, by partition.
    std::vector<OngoingReassignment> reassigning;           // The listed reassignments.
    std::vector<ReassignmentPartitionResponse> reassigned;  // Reassignment results, by partition.
    std::vector<BrokerAnswer> answers;  // The results of a BrokerOrder, in order.
    std::optional<Message> group{};     // The group coordinator's response.
    sim::Instant at;
    std::optional<TopicOperation> topic_operation{};
};

// Asks a partition's leader to abort a hanging transaction (KIP-664).
struct AbortTransaction {
    sim::NodeId leader;
    TxnMarker marker;
};

using AdminRequest =
    std::variant<CreateTopicsRequest, ElectLeadersRequest, DeleteTopicsRequest,
                 CreatePartitionsRequest, IncrementalAlterConfigsRequest,
                 AlterPartitionReassignmentsRequest, ListPartitionReassignmentsRequest,
                 UpdateFeaturesRequest, UnregisterBrokerRequest, AddRaftVoterRequest,
                 RemoveRaftVoterRequest, BrokerOrder, AbortTransaction, GroupOrder,
                 AlterClientQuotasRequest>;

}  // namespace odradek::kafka
