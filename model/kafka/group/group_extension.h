// The group coordinator's interface to share groups.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/kafka/coordinator/coordinator.h"
#include "model/kafka/group/group.h"

namespace odradek::kafka {

class GroupCoordinator;

// Whether a record of __consumer_offsets belongs to a share group: its key type is 10 to 15.
inline bool is_share_group_record(CoordinatorRecord const& record)
{
    return record.key[0] == 0 && record.key[1] >= 10 && record.key[1] <= 15;
}

// The share groups of one partition of __consumer_offsets. See GroupShard for the methods.
class ShardExtension {
public:
    virtual ~ShardExtension() = default;
    virtual std::unique_ptr<ShardExtension> clone() const = 0;

    virtual Group* find(std::string const& group) = 0;
    Group const* view(std::string const& group) const
    {
        return const_cast<ShardExtension*>(this)->find(group);
    }
    virtual std::vector<ListedGroup> list() const = 0;
    virtual void apply(CoordinatorRecord const& record) = 0;
    virtual void keep() = 0;
    virtual void undo() = 0;
};

class GroupExtension {
public:
    virtual ~GroupExtension() = default;
    virtual std::unique_ptr<GroupExtension> clone() const = 0;

    virtual std::unique_ptr<ShardExtension> new_shard(KafkaVersion version) const = 0;
    virtual void on_loaded(GroupCoordinator& groups, CoordinatorContext const& at,
                           CoordinatedPartition& in) = 0;
    virtual void on_session_due(GroupCoordinator& groups, CoordinatorContext const& at,
                                std::string const& group, std::string const& member) = 0;
    // A write is committed or has failed. The event may belong to another group type.
    virtual void on_decided(GroupCoordinator& groups, CoordinatorContext const& at,
                            DeferredEvent const& event, Error error) = 0;
};

}  // namespace odradek::kafka
