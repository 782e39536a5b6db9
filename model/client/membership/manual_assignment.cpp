#include "model/client/membership/manual_assignment.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/base/observations/groups.h"
#include "model/client/membership/commit_request_manager.h"
#include "model/client/membership/coordinator_request_manager.h"

namespace odradek::kafka {

void ManualAssignment::start(GroupTurn const& context)
{
    GroupMembership::start(context);
    context.commits.begin_interval(context);
}

void ManualAssignment::on_poll(GroupTurn const& context)
{
    if (std::exchange(metadata_seen_, context.metadata.updates()) != context.metadata.updates())
        assign_known_partitions(context);
    if (context.config.enable_auto_commit)
        context.coordinator.look_up(context);
    context.commits.maybe_auto_commit(context);
}

void ManualAssignment::assign_known_partitions(GroupTurn const& context)
{
    ManualShare const share = *context.plan.manual_share;
    std::vector<TopicPartition> owned;
    for (std::string const& name : topics_)
        if (ClusterView::Topic const* const topic = context.metadata.view().topic(name))
            for (std::int32_t i = share.first; i < std::ssize(topic->partitions); i += share.step)
                owned.push_back({topic->id, i});
    std::ranges::sort(owned);
    if (!std::ranges::includes(assigned_, owned))
        assign(context, std::move(owned));
}

void ManualAssignment::assign(GroupTurn const& context, std::vector<TopicPartition> partitions)
{
    std::vector<TopicPartition> added;
    std::ranges::set_difference(partitions, assigned_, std::back_inserter(added));
    set_assigned(context, std::move(partitions));
    context.out.observe(PartitionsAssigned{context.plan.client, context.plan.group, no_generation,
                                           "", std::move(added), assigned_,
                                           context.plan.at_most_once});
}

void ManualAssignment::leave(GroupTurn const& context, words::MembershipReason /*reason*/)
{
    set_assigned(context, {});
}

}  // namespace odradek::kafka
