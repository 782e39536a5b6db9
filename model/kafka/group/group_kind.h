// The interface of a group protocol's handlers. Each protocol manages membership and assignment in
// its own way. Source: GroupMetadataManager.
#pragma once

#include <string>
#include <vector>

#include "model/base/messages/groups/group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/kafka/group/group_part.h"

namespace odradek::kafka {

class GroupKind : public GroupPart {
public:
    using GroupPart::GroupPart;

    // -- Requests of the classic protocol, which KIP-848 groups also accept
    virtual void join(RequestId request, JoinGroupRequest const& message) = 0;
    virtual void sync(RequestId request, SyncGroupRequest const& message) = 0;
    virtual void heartbeat(RequestId request, HeartbeatRequest const& message) = 0;
    virtual void leave(RequestId request, LeaveGroupRequest const& message) = 0;

    // -- Coordinator events
    virtual void on_loaded(Entry& entry) = 0;
    virtual void on_resigning(Entry& /*entry*/) {}
    // The deadline may belong to another group type.
    virtual void on_due(Entry& entry, Due const& due) = 0;
    // A deferred response is sent, because all earlier records are replicated.
    virtual void on_answered(DeferredAnswer const& /*answer*/) {}
    // A write with this deferred event has succeeded or failed.
    virtual void on_decided(Entry& /*entry*/, DeferredEvent const& /*event*/, Error /*error*/) {}
    // An append has failed, and these groups have been rolled back.
    virtual void on_undone(Entry& /*entry*/, std::vector<std::string> const& /*groups*/) {}

protected:
    ~GroupKind() = default;
};

}  // namespace odradek::kafka
