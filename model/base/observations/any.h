// Every fact there is. A visit that forgets one does not compile.
#pragma once

#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/derived.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/observation.h"
#include "model/base/observations/quorum.h"
#include "model/base/observations/replica_moves.h"
#include "model/base/observations/replicas.h"
#include "model/base/observations/share.h"
#include "model/base/observations/share_consumer.h"
#include "model/base/observations/share_coordinator.h"
#include "model/base/observations/tiered.h"
#include "model/base/observations/transactions.h"
#include "model/base/observations/wire.h"
#include "model/base/observations/zookeeper.h"
#include "sim/containers/one_of.h"

namespace odradek::kafka {

using AllObservations = sim::Kinds<
    BrokerRegistered, BrokerFenced, BrokerUnfenced, BrokerUnregistered, TopicCreated, TopicDeleted,
    ConfigChanged, FeatureChanged, ReassignmentStarted, ReassignmentCompleted, PartitionChanged,
    BecameLeader, BecameFollower, RecordsAppended, LogTruncated, HighWatermarkAdvanced,
    IsrCommitted, LogRecovered, RecordsSent, RecordsAcknowledged, RecordsFailed, ProduceError,
    RecordsConsumed, OffsetReset, MetadataRefreshed, ProducerIdAllocated, ClientFinished,
    MetadataCommitted, QuorumNodeStarted, QuorumEpochChanged, VoteGranted, QuorumCandidacy,
    QuorumLeaderElected, QuorumLeaderResigned, QuorumLeaderDeposed, MetadataAppended,
    MetadataTruncated, MetadataHighWatermarkAdvanced, MetadataSnapshotWritten,
    MetadataSnapshotLoaded, MetadataLogCleaned, MaximalIsr, LatestOffsetTold, ReplicaDeleted,
    LogDirectoryFailed, FetchSessionUsed, SegmentDeleted, LogFlushed, LogCompacted, AppendFailed,
    LogStartRaised, DeletionAsked, RecordsDeleted, TransactionalProducerReady, TransactionBegan,
    TransactionEnding, TransactionEnded, TransactionStateChanged, CoordinatorLoaded,
    GroupStateChanged, OffsetCommitted, PartitionsAssigned, PartitionsRevoked, PartitionsLost,
    OffsetsAcknowledged, PositionFromCommitted, RecordsProcessed, BatchRefused, EndRefused,
    OffsetDeleted, OffsetExpired, PositionMoved, TargetAssigned, GroupMemberRemoved,
    MembershipChanged, RecordsTransformed, OffsetsInTransaction, EnsembleLeaderEstablished,
    EnsembleLeaderLost, ZnodesCommitted, ZnodesRead, ZooKeeperSessionBegan, ZooKeeperSessionExpired,
    ClientQuotaUsed, ClientThrottled, ClientError, WireEvent, ExternalRequest, ExternalGroupUse,
    RemoteSegmentChanged, TieredLogChanged, RemoteRead, ShareStateStored, ShareGroupEvent,
    ShareConsumerEvent, SharePartitionChanged, ReplicaMoveChanged, ServiceRequest, LeaderElected,
    LeaderResigned, IsrShrunk, IsrExpanded, ProducerFenced, WorldEvent>;

// Calls `f` with the fact as what it is.
template <class F>
decltype(auto) visit(F&& f, Observation const& fact)
{
    return AllObservations::visit(std::forward<F>(f), fact);
}

}  // namespace odradek::kafka
