// Dispatches to the handlers of classic groups and of KIP-848 groups.
#pragma once

#include "model/kafka/group/classic_groups.h"
#include "model/kafka/group/consumer_groups.h"

namespace odradek::kafka {

template <class Visit>
void for_each_kind(GroupCoordinator& groups, CoordinatorContext const& at, Visit&& visit)
{
    ClassicGroups classic(groups, at);
    visit(static_cast<GroupKind&>(classic));
    ConsumerGroups consumer(groups, at);
    visit(static_cast<GroupKind&>(consumer));
}

// The group's type selects the handler for a request of the classic protocol
// (GroupMetadataManager.classicGroupJoin).
template <class Visit>
void with_handler_for(std::string const& group, GroupCoordinator& groups,
                      CoordinatorContext const& at, Visit&& visit)
{
    ConsumerGroups consumer(groups, at);
    if (consumer.has(group))
        return visit(static_cast<GroupKind&>(consumer));
    ClassicGroups classic(groups, at);
    visit(static_cast<GroupKind&>(classic));
}

}  // namespace odradek::kafka
