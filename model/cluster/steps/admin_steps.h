// Steps of a timeline in which an operator asks the cluster for something: what the step says
// becomes requests of the admin client.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/client/admin/admin_request.h"
#include "model/client/admin/group_reset.h"
#include "model/cluster/situation.h"
#include "sim/random/chance.h"

namespace odradek::kafka {

struct AdminPlan {
    std::vector<AdminRequest> requests;
    std::vector<std::string> refusals;  // Nobody needs to be asked: Kafka's tool would say so.
    std::optional<Details> drawn;       // What the step had left to chance.
};
AdminPlan admin_plan(Action const& action, std::vector<NodeId> const& targets,
                     Situation const& cluster, sim::Chance& chance);
// Adds the requests of a move-replica action.
void plan_replica_move(Action const& action, std::vector<NodeId> const& targets,
                       Situation const& cluster, sim::Chance& chance, AdminPlan& plan);

CreateTopicsRequest create_request(Topic const& topic);
AdminRequest alter_request(ConfigDetails const& details);
// Those of these topics that a step lists, as the metadata have them now.
std::vector<GroupReset::Partition> listed_partitions(std::vector<PartitionsOfTopic> const& topics,
                                                     MetadataImage const& image);

// Whether the group belongs to a `share-group` workload, or a coordinator has it as a share group.
bool names_share_group(Situation const& cluster, std::string const& group);

}  // namespace odradek::kafka
