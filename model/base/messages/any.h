// Every message there is, and who answers which request. What forgets one does not compile.
#pragma once

#include <utility>

#include "model/base/messages/alter_client_quotas.h"
#include "model/base/messages/alter_partition.h"
#include "model/base/messages/alter_partition_reassignments.h"
#include "model/base/messages/alter_replica_log_dirs.h"
#include "model/base/messages/api_versions.h"
#include "model/base/messages/assign_replicas_to_dirs.h"
#include "model/base/messages/broker_heartbeat.h"
#include "model/base/messages/broker_registration.h"
#include "model/base/messages/create_partitions.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/delete_records.h"
#include "model/base/messages/delete_topics.h"
#include "model/base/messages/describe_log_dirs.h"
#include "model/base/messages/elect_leaders.h"
#include "model/base/messages/fetch.h"
#include "model/base/messages/find_topics.h"
#include "model/base/messages/groups/consumer_group_describe.h"
#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/messages/groups/describe_groups.h"
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/messages/groups/share_group.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/base/messages/incremental_alter_configs.h"
#include "model/base/messages/list_offsets.h"
#include "model/base/messages/list_partition_reassignments.h"
#include "model/base/messages/metadata.h"
#include "model/base/messages/offsets_for_leader_epoch.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/quorum/add_raft_voter.h"
#include "model/base/messages/quorum/begin_quorum_epoch.h"
#include "model/base/messages/quorum/describe_quorum.h"
#include "model/base/messages/quorum/end_quorum_epoch.h"
#include "model/base/messages/quorum/fetch_snapshot.h"
#include "model/base/messages/quorum/remove_raft_voter.h"
#include "model/base/messages/quorum/update_raft_voter.h"
#include "model/base/messages/quorum/vote.h"
#include "model/base/messages/read_topic_configs.h"
#include "model/base/messages/remote_store.h"
#include "model/base/messages/requests.h"
#include "model/base/messages/share_fetch.h"
#include "model/base/messages/share_state.h"
#include "model/base/messages/topic_batch.h"
#include "model/base/messages/transactions/add_offsets_to_txn.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/end_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/messages/transactions/write_txn_markers.h"
#include "model/base/messages/unregister_broker.h"
#include "model/base/messages/update_features.h"
#include "model/base/messages/wire_frame.h"
#include "model/base/messages/zk/controlled_shutdown.h"
#include "model/base/messages/zk/leader_and_isr.h"
#include "model/base/messages/zk/stop_replica.h"
#include "model/base/messages/zk/update_metadata.h"
#include "model/base/messages/zk/zab.h"
#include "model/base/messages/zk/zookeeper.h"
#include "model/base/process/message.h"
#include "sim/containers/one_of.h"

namespace odradek::kafka {

using AllMessages = sim::Kinds<
    ProduceRequest, ProduceResponse, FetchRequest, FetchResponse, ListOffsetsRequest,
    ListOffsetsResponse, MetadataRequest, MetadataResponse, CreateTopicsRequest,
    CreateTopicsResponse, InitProducerIdRequest, InitProducerIdResponse, ElectLeadersRequest,
    ElectLeadersResponse, AlterPartitionRequest, AlterPartitionResponse, BrokerRegistrationRequest,
    BrokerRegistrationResponse, BrokerHeartbeatRequest, BrokerHeartbeatResponse,
    AllocateProducerIdsRequest, AllocateProducerIdsResponse, DeleteTopicsRequest,
    DeleteTopicsResponse, CreatePartitionsRequest, CreatePartitionsResponse,
    IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse,
    AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse,
    ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse, UpdateFeaturesRequest,
    UpdateFeaturesResponse, UnregisterBrokerRequest, UnregisterBrokerResponse,
    AssignReplicasToDirsRequest, AssignReplicasToDirsResponse, VoteRequest, VoteResponse,
    BeginQuorumEpochRequest, BeginQuorumEpochResponse, EndQuorumEpochRequest,
    EndQuorumEpochResponse, FetchSnapshotRequest, FetchSnapshotResponse, AddRaftVoterRequest,
    AddRaftVoterResponse, RemoveRaftVoterRequest, RemoveRaftVoterResponse, UpdateRaftVoterRequest,
    UpdateRaftVoterResponse, DescribeQuorumRequest, DescribeQuorumResponse, ApiVersionsRequest,
    ApiVersionsResponse, OffsetsForLeaderEpochRequest, OffsetsForLeaderEpochResponse,
    DeleteRecordsRequest, DeleteRecordsResponse, DescribeLogDirsRequest, DescribeLogDirsResponse,
    FindCoordinatorRequest, FindCoordinatorResponse, AddPartitionsToTxnRequest,
    AddPartitionsToTxnResponse, AddOffsetsToTxnRequest, AddOffsetsToTxnResponse, EndTxnRequest,
    EndTxnResponse, WriteTxnMarkersRequest, WriteTxnMarkersResponse, JoinGroupRequest,
    JoinGroupResponse, SyncGroupRequest, SyncGroupResponse, HeartbeatRequest, HeartbeatResponse,
    LeaveGroupRequest, LeaveGroupResponse, OffsetCommitRequest, OffsetCommitResponse,
    TxnOffsetCommitRequest, TxnOffsetCommitResponse, OffsetFetchRequest, OffsetFetchResponse,
    OffsetDeleteRequest, OffsetDeleteResponse, ListGroupsRequest, ListGroupsResponse,
    DescribeGroupsRequest, DescribeGroupsResponse, DeleteGroupsRequest, DeleteGroupsResponse,
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, ConsumerGroupDescribeRequest,
    ConsumerGroupDescribeResponse, LeaderAndIsrRequest, LeaderAndIsrResponse, StopReplicaRequest,
    StopReplicaResponse, UpdateMetadataRequest, UpdateMetadataResponse, ControlledShutdownRequest,
    ControlledShutdownResponse, zookeeper::ConnectRequest, zookeeper::ConnectResponse,
    zookeeper::ClientRequest, zookeeper::ClientResponse, zookeeper::PingRequest,
    zookeeper::PingResponse, zookeeper::SetWatchesRequest, zookeeper::SetWatchesResponse,
    zookeeper::CloseSessionRequest, zookeeper::CloseSessionResponse, zookeeper::WatcherEvent,
    zookeeper::ElectionNotification, zookeeper::FollowerInfo, zookeeper::EpochAcknowledgement,
    zookeeper::ProposalAcknowledgement, zookeeper::ForwardedRequest, zookeeper::SessionRevalidation,
    zookeeper::SessionsTouched, zookeeper::LeaderPing, zookeeper::LeaderInfo,
    zookeeper::Synchronization, zookeeper::UpToDate, zookeeper::Proposal, zookeeper::Commit,
    zookeeper::SessionRevalidated, zookeeper::FollowerPing, AlterClientQuotasRequest,
    AlterClientQuotasResponse, FindTopicsRequest, FindTopicsResponse, ReadTopicConfigsRequest,
    ReadTopicConfigsResponse, WireFrame, RemoteStoreRequest, RemoteStoreResponse,
    ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse, ShareGroupAdminRequest,
    ShareGroupAdminResponse, ShareStateRequest, ShareStateResponse, AlterReplicaLogDirsRequest,
    AlterReplicaLogDirsResponse, ShareFetchRequest, ShareFetchResponse, ShareAcknowledgeRequest,
    ShareAcknowledgeResponse, TopicBatchRequest, TopicBatchResponse>;

// -- Who answers what (model/base/messages/requests.h) -------------------------------------------
using TransactionRequests =
    Requests<AddPartitionsToTxnRequest, AddOffsetsToTxnRequest, EndTxnRequest>;
using GroupRequests =
    Requests<HeartbeatRequest, ConsumerGroupHeartbeatRequest, OffsetCommitRequest, JoinGroupRequest,
             SyncGroupRequest, LeaveGroupRequest, TxnOffsetCommitRequest, OffsetFetchRequest,
             OffsetDeleteRequest, ListGroupsRequest, DescribeGroupsRequest, DeleteGroupsRequest,
             ConsumerGroupDescribeRequest>;
// For the optional services of a broker (model/kafka/broker/broker_service.h).
using ServiceRequests =
    Requests<ShareGroupHeartbeatRequest, ShareGroupAdminRequest, ShareStateRequest,
             ShareFetchRequest, ShareAcknowledgeRequest, AlterReplicaLogDirsRequest>;
using BrokerRequests =
    Requests<ProduceRequest, FetchRequest, MetadataRequest, ListOffsetsRequest,
             OffsetsForLeaderEpochRequest, WriteTxnMarkersRequest, DeleteRecordsRequest,
             DescribeLogDirsRequest, FindCoordinatorRequest, InitProducerIdRequest,
             TxnOffsetCommitRequest, TransactionRequests, GroupRequests, ServiceRequests>;
using ControllerRequests =
    Requests<BrokerHeartbeatRequest, AlterPartitionRequest, BrokerRegistrationRequest,
             AllocateProducerIdsRequest, AssignReplicasToDirsRequest, CreateTopicsRequest,
             DeleteTopicsRequest, CreatePartitionsRequest, IncrementalAlterConfigsRequest,
             ElectLeadersRequest, AlterPartitionReassignmentsRequest,
             ListPartitionReassignmentsRequest, UpdateFeaturesRequest, UnregisterBrokerRequest,
             AlterClientQuotasRequest, FindTopicsRequest, TopicBatchRequest>;
// A Fetch is for the quorum if it is of the metadata log.
using QuorumRequests =
    Requests<FetchRequest, VoteRequest, BeginQuorumEpochRequest, EndQuorumEpochRequest,
             FetchSnapshotRequest, AddRaftVoterRequest, RemoveRaftVoterRequest,
             UpdateRaftVoterRequest, DescribeQuorumRequest, ApiVersionsRequest>;
// What comes to a server, whichever roles it has (model/kafka/server/kafka_raft_server.h). Another
// kind of server has a list of its own.
using RaftServerRequests = Requests<BrokerRequests, ControllerRequests, QuorumRequests>;

// What the controller of a ZooKeeper cluster says to brokers, and what only a broker of one asks.
using ControlRequests = Requests<LeaderAndIsrRequest, StopReplicaRequest, UpdateMetadataRequest>;
using ZooKeeperControllerRequests = Requests<ControlledShutdownRequest>;
// What comes to a server of the ensemble from its clients.
using ZooKeeperRequests =
    Requests<zookeeper::ConnectRequest, zookeeper::ClientRequest, zookeeper::PingRequest,
             zookeeper::SetWatchesRequest, zookeeper::CloseSessionRequest>;
// What comes from its other servers.
using EnsembleRequests =
    Requests<zookeeper::ElectionNotification, zookeeper::FollowerInfo,
             zookeeper::EpochAcknowledgement, zookeeper::ProposalAcknowledgement,
             zookeeper::ForwardedRequest, zookeeper::SessionRevalidation,
             zookeeper::SessionsTouched, zookeeper::LeaderPing>;

// Every request is in one of them.
using AnsweredRequests = Requests<RaftServerRequests, ControlRequests, ZooKeeperControllerRequests,
                                  ZooKeeperRequests, ReadTopicConfigsRequest>;

// Calls `f` with the message as what it is.
template <class F>
decltype(auto) visit(F&& f, Message const& message)
{
    return AllMessages::visit(std::forward<F>(f), message);
}

}  // namespace odradek::kafka
