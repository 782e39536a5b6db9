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
#include "sim/id.h"
#include "sim/time.h"

namespace odradek::kafka {

// Delete what is before an offset (KIP-107); -1: all that is committed.
struct DeleteRecordsOrder {
    struct Partition {
        std::string topic;
        std::int32_t partition{0};
        Offset before;
    };
    std::vector<Partition> partitions;
};

// Which offset is that of a time, or of the words that stand for one (messages/list_offsets.h).
struct ListOffsetsOrder {
    struct Partition {
        std::string topic;
        std::int32_t partition{0};
        std::int64_t timestamp{latest_timestamp};
    };
    std::vector<Partition> partitions;
    bool read_committed{false};
};

// What is in the log directories of these brokers.
struct DescribeLogDirsOrder {
    std::vector<BrokerId> brokers;
};

// Which groups these brokers coordinate.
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

// What has come of it for one partition, or for one broker.
struct BrokerAnswer {
    std::string topic;
    std::int32_t partition{0};
    BrokerId broker{no_broker};  // Of what is asked of brokers; then there is no partition.
    Error error{Error::none};    // REQUEST_TIMED_OUT: no final answer in time.
    Error last{Error::none};     // ... and this was the last one that was not final.
    Offset offset{no_offset};    // The low watermark, or the offset looked for.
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

// How a request ended.
struct AdminResult {
    std::uint32_t request{0};  // The number it was given when it was asked for.
    std::string what;          // "create topic orders"
    Error error{Error::none};  // Of the request, or of the first partition that failed.
    std::string message;
    ElectLeadersResponse elected;                  // Of an election: every partition's own outcome.
    std::vector<OngoingReassignment> reassigning;  // Of a listing.
    std::vector<ReassignmentPartitionResponse> reassigned;  // Of a reassignment, by partition.
    std::vector<BrokerAnswer> answers;                      // Of what brokers were asked, in order.
    std::optional<Message> group{};                         // Of what a coordinator was asked.
    sim::Instant at;
};

// A transaction that hangs, ended by hand: asked of its partition's leader (KIP-664).
struct AbortTransaction {
    sim::NodeId leader;
    TxnMarker marker;
};

// Everything an admin client can ask for.
using AdminRequest =
    std::variant<CreateTopicsRequest, ElectLeadersRequest, DeleteTopicsRequest,
                 CreatePartitionsRequest, IncrementalAlterConfigsRequest,
                 AlterPartitionReassignmentsRequest, ListPartitionReassignmentsRequest,
                 UpdateFeaturesRequest, UnregisterBrokerRequest, AddRaftVoterRequest,
                 RemoveRaftVoterRequest, BrokerOrder, AbortTransaction, GroupOrder,
                 AlterClientQuotasRequest>;

}  // namespace odradek::kafka
