// The group coordinator of a broker: of every group whose partition of __consumer_offsets the
// broker leads. Each kind of group is a part of its own, and so are offsets, which groups of any
// kind have: a part is made for one input, and decides by what the shard says (group_part.h).
//
// JoinGroup, SyncGroup, Heartbeat, LeaveGroup | classic groups, or classic members of KIP-848
// ConsumerGroupHeartbeat                      | groups of KIP-848
// OffsetCommit, OffsetFetch and the like      | offsets
//
// Source: org.apache.kafka.coordinator.group.{GroupCoordinatorService, GroupCoordinatorShard,
// GroupMetadataManager, OffsetMetadataManager}.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/groups/describe_groups.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/process/message.h"
#include "model/kafka/coordinator/coordinator_runtime.h"
#include "model/kafka/group/group_shard.h"

namespace odradek::kafka {

class GroupCoordinator final : public CoordinatorOf<CoordinatorRuntime, GroupShard> {
public:
    GroupCoordinator();
    bool coordinates_anything() const { return !shards_.empty(); }
    // Nobody needs offsets of it.
    void on_topic_deleted(CoordinatorContext const& at, std::string const& name) override;

    void on_request(CoordinatorContext const& at, RequestId request,
                    Message const& message) override;
    // KIP-447: who is no member of this generation any more is fenced.
    Error may_commit(CoordinatorContext const& at, TxnOffsetCommitRequest const& message);
    // A producer's transaction has ended in a partition of __consumer_offsets: its marker is
    // replicated.
    void on_marker(CoordinatorContext const& at, std::int32_t partition, ProducerId producer,
                   bool committed);
    void on_timer(CoordinatorContext const& at, Timer timer) override;

    // Enables share groups. Call it before the first election.
    void extend(sim::Cloned<GroupExtension> extension) { extension_ = std::move(extension); }
    GroupExtension* extension() { return extension_.get(); }

    // -- For judges, tools and tests ------------------------------------------------------------
    // Between what is known of a partition and its log, which is given; empty: none.
    std::string disagreement(std::int32_t partition, std::vector<BatchRef> const& log) const;

private:
    friend class GroupPart;
    // What is due: of a classic group or its member; or something of a group that knows itself
    // what.
    enum DueKind : std::uint8_t {
        pending_join = first_kind,
        session,
        join,
        sync,
        group,
        share_member,
    };

    struct Answers;  // group_requests.cpp
    void list(CoordinatorContext const& at, RequestId request) const;
    void describe(CoordinatorContext const& at, RequestId request,
                  DescribeGroupsRequest const& message);

    void on_elected(CoordinatorContext const& at, CoordinatedPartition& to) override;
    void on_resigning(CoordinatorContext const& at, CoordinatedPartition& from) override;
    void replay(CoordinatorContext const& at, CoordinatedPartition& to,
                std::vector<BatchRef> log) override;
    std::size_t entries(CoordinatedPartition const& of) const override;
    void on_loaded(CoordinatorContext const& at, CoordinatedPartition& now) override;

    Pace pace(BrokerConfig const& config) const override;
    void replay(Partition& to, RecordBatch const& batch) override;
    void apply(Partition& to, CoordinatorRecord const& record, ProducerId transaction) override;
    void on_flushed(CoordinatorContext const& at, Partition& of, bool refused) override;
    void on_replicated(CoordinatorContext const& at, Partition& of,
                       Written const& written) override;
    void on_answered(CoordinatorContext const& at, DeferredAnswer const& answer) override;
    void on_decided(CoordinatorContext const& at, CoordinatedPartition* in,
                    DeferredEvent const& what, Error error) override;
    void on_due(CoordinatorContext const& at, Partition& in, Due const& due) override;

    bool expiring_{false};  // The timer for it runs.
    sim::Cloned<GroupExtension> extension_;
};

}  // namespace odradek::kafka
