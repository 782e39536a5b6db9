// The group coordinator's handlers for share groups. A handler changes a copy of the group, and
// then writes the difference. An operation on share state has three steps: record the intent in
// __consumer_offsets, call the share coordinators, and record the result. Source:
// GroupMetadataManager, GroupCoordinatorService.
//
// Unlike Kafka: the offset lookups for a group's lag are not retried.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "model/base/messages/groups/share_group.h"
#include "model/base/messages/share_state.h"
#include "model/base/network/batched_sender.h"
#include "model/base/network/channel_event.h"
#include "model/base/observations/share_coordinator.h"
#include "model/kafka/group/group_part.h"
#include "model/kafka/group/share/share_group.h"

namespace odradek::kafka::share {

// A call for the broker's persister, which finds the share coordinator and retries.
struct ShareStateCall {
    std::uint64_t ticket{0};  // The operation's number in the upper half, the index in the lower.
    ShareStateOperation operation{};
    std::string group;
    ShareStatePartition data;
};

struct GroupOperation {
    enum class Kind : std::uint8_t {
        heartbeat,
        describe_offsets,
        alter_offsets,
        delete_offsets,
        delete_group,
    };

    Kind kind{};
    std::string group;
    RequestId request;
    ShareGroupHeartbeatResponse heartbeat{};
    ShareGroupAdminResponse admin{};
    std::vector<ShareStatePartition> partitions{};  // Each result replaces its request.
    std::vector<std::size_t> rows{};  // For each partition, its index in `admin.offsets`.
    std::size_t remaining{0};
};

// The operations in progress. They continue if the broker stops coordinating their group.
class GroupOperations final : public GroupExtension {
public:
    struct LagQuery {
        std::uint64_t operation{0};
        std::size_t index{0};
        TopicPartition partition;
    };

    explicit GroupOperations(Duration request_timeout)
        : leaders(Channel::share_lag, request_timeout)
    {
    }
    std::unique_ptr<GroupExtension> clone() const override
    {
        return std::make_unique<GroupOperations>(*this);
    }
    std::unique_ptr<ShardExtension> new_shard(KafkaVersion version) const override
    {
        return std::make_unique<ShareGroupShard>(version);
    }
    void on_loaded(GroupCoordinator& groups, CoordinatorContext const& at,
                   CoordinatedPartition& in) override;
    void on_session_due(GroupCoordinator& groups, CoordinatorContext const& at,
                        std::string const& group, std::string const& member) override;
    void on_decided(GroupCoordinator& groups, CoordinatorContext const& at,
                    DeferredEvent const& event, Error error) override;

    std::map<std::uint64_t, GroupOperation> running;
    std::uint64_t last_number{0};
    std::vector<ShareStateCall> calls;
    BatchedSender<LagQuery> leaders;
};

class ShareGroups : public GroupPart {
public:
    using GroupPart::GroupPart;

    // -- membership.cpp
    void heartbeat(RequestId request, ShareGroupHeartbeatRequest const& message);
    void on_loaded(Entry& entry);
    void on_session_due(std::string const& id, std::string const& member);

    // -- admin_requests.cpp
    void administer(RequestId request, ShareGroupAdminRequest const& message);
    // Returns false if this broker coordinates no such share group.
    bool delete_group(RequestId request, std::string const& id);
    void on_topics_deleted(std::vector<TopicId> const& topics);

    // -- state_operations.cpp
    void on_decided(DeferredEvent const& event, Error error);
    void on_result(std::uint64_t ticket, ShareStatePartition const& result);
    void on_channel(ChannelEvent const& event);

private:
    using Event = ShareGroupEvent::Kind;

    static ShareGroupShard& shard_of(Entry& entry)
    {
        return static_cast<ShareGroupShard&>(*entry.shard.share.get());
    }
    GroupOperations& operations()
    {
        return static_cast<GroupOperations&>(*coordinator_.extension());
    }

    // -- membership.cpp
    Error validate(ShareGroupHeartbeatRequest const& message) const;
    ShareGroupHeartbeatResponse update_member(ShareGroup& group,
                                              ShareGroupHeartbeatRequest const& message);
    void remove_member(ShareGroup& group, std::string const& member, Event reason);
    void renew_session(Entry& entry, std::string const& id, std::string const& member);

    // -- admin_requests.cpp
    Error validate(ShareGroupAdminRequest const& message) const;
    void describe_offsets(RequestId request, ShareGroupAdminRequest const& message);
    void alter_offsets(RequestId request, ShareGroupAdminRequest const& message, Entry& entry);
    void delete_offsets(RequestId request, ShareGroupAdminRequest const& message, Entry& entry);
    void record_deletion(Entry& entry, ShareGroup group, GroupOperation operation);

    // -- state_operations.cpp
    // `then` completes when the group's changes, and all earlier records, are committed.
    void write(Entry& entry, ShareGroup group, sim::Ref<DeferredEvent> then = {});
    void mark_initializing(ShareGroup& group,
                           std::vector<ShareStatePartition> const& partitions) const;
    void start(GroupOperation operation);
    void fail(GroupOperation const& operation, Error error);
    void finish(GroupOperation operation);
    void finish_initialization(GroupOperation const& operation, Error error);
    void finish_offset_deletion(GroupOperation const& operation);
    void query_lag(GroupOperation operation);
    void send_lag_queries();
    void report(Event kind, GroupOperation const& operation);
};

}  // namespace odradek::kafka::share
