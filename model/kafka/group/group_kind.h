// The groups of one kind. How members come together, and who of them has what, each kind decides in
// its own way; what is alike is here. Source: GroupMetadataManager.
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

    // -- What members of the classic protocol ask, who may be in groups of KIP-848, too
    virtual void join(RequestId request, JoinGroupRequest const& message) = 0;
    virtual void sync(RequestId request, SyncGroupRequest const& message) = 0;
    virtual void heartbeat(RequestId request, HeartbeatRequest const& message) = 0;
    virtual void leave(RequestId request, LeaveGroupRequest const& message) = 0;

    // -- What happens to them
    virtual void on_loaded(Entry& entry) = 0;  // Their log was read.
    virtual void on_resigning(Entry& /*entry*/) {}
    virtual void on_due(Entry& entry, Due const& due) = 0;  // It may be another kind's.
    // An answer is given: all that was decided before it is replicated.
    virtual void on_answered(DeferredAnswer const& /*answer*/) {}
    // What was to follow when something is written, or could not be.
    virtual void on_decided(Entry& /*entry*/, DeferredEvent const& /*what*/, Error /*error*/) {}
    // The log did not take what was decided of these groups: they are as they were before it.
    virtual void on_undone(Entry& /*entry*/, std::vector<std::string> const& /*groups*/) {}

protected:
    ~GroupKind() = default;
};

}  // namespace odradek::kafka
