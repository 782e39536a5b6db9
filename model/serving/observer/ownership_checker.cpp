#include "model/serving/observer/ownership_checker.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka::serving {

void OwnershipChecker::on_dispatched(ConnectionId connection,
                                     kafka::ConsumerGroupHeartbeatRequest const& request)
{
    if (request.member_id.empty())
        return;
    Member& member = groups_[request.group][request.member_id];
    if (std::exchange(member.connection, connection) != connection)
        member.in_flight = 0;
    ++member.in_flight;
    if (request.member_epoch <= join_group_epoch)
        member.owned.clear();
    else if (request.owned)
        std::erase_if(member.owned, [&](TopicPartition partition) {
            return !std::binary_search(request.owned->begin(), request.owned->end(), partition);
        });
}

void OwnershipChecker::on_response(ObserverContext const& context,
                                   kafka::ConsumerGroupHeartbeatRequest const& request,
                                   kafka::ConsumerGroupHeartbeatResponse const& response,
                                   OffsetsTopic const& log, check::Verdicts& verdicts)
{
    std::string const& group = request.group;
    std::string const& id = request.member_id.empty() ? response.member_id : request.member_id;
    std::map<std::string, Member>& members = groups_[group];
    Member& member = members[id];
    if (!request.member_id.empty() &&
        (member.connection != context.origin.connection || --member.in_flight != 0))
        return;  // A later heartbeat may have released the partitions already.
    check::GroupCoordinators const& coordinators = log.coordinators();
    if (response.error != Error::none || !response.assignment || log.had_unclean_election(group) ||
        coordinators.is_deposed(context.origin.broker, group) ||
        coordinators.has_forgotten(group, id, response.member_epoch)) {
        if (member.owned.empty())
            members.erase(id);
        return;
    }
    member.epoch = response.member_epoch;
    member.owned.insert(response.assignment->begin(), response.assignment->end());
    verdicts.exercised(law("group-single-owner"), response.assignment->size());
    for (auto& [other_id, other] : members) {
        if (coordinators.has_forgotten(group, other_id, other.epoch))
            other.owned.clear();
        for (TopicPartition const partition : *response.assignment)
            if (other.owned.contains(partition) && other_id != id)
                verdicts.violated(
                    law("group-single-owner"),
                    concerning(
                        {.group = sim::one_line(group)},
                        check::violation_of(
                            partition, {context.now, 0}, 1,
                            fmt::format(
                                "group {}: member {} was assigned {} in epoch {} before member "
                                "{} had revoked it",
                                sim::one_line(group), sim::one_line(id),
                                context.names.partition(partition), member.epoch,
                                sim::one_line(other_id)))));
    }
    std::erase_if(members, [](auto const& entry) {
        return entry.second.owned.empty() && entry.second.in_flight == 0;
    });
}

}  // namespace odradek::kafka::serving
