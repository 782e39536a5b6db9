// Translates the admin steps of a timeline into requests of the admin client.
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
    std::vector<std::string> refusals;  // Errors that Kafka's tool reports without a request.
    std::optional<Details> drawn;       // The step's parameters, with random choices resolved.
};
AdminPlan admin_plan(Action const& action, std::vector<NodeId> const& targets,
                     Situation const& cluster, sim::Chance& chance);
// Adds the requests of a move-replica action.
void plan_replica_move(Action const& action, std::vector<NodeId> const& targets,
                       Situation const& cluster, sim::Chance& chance, AdminPlan& plan);

CreateTopicsRequest create_request(Topic const& topic);
AdminRequest alter_request(ConfigDetails const& details);
// Resolves a step's list of topics and partitions against the current metadata.
std::vector<GroupReset::Partition> listed_partitions(std::vector<PartitionsOfTopic> const& topics,
                                                     MetadataImage const& image);

// Whether the group belongs to a `share-group` workload, or a coordinator has it as a share group.
bool names_share_group(Situation const& cluster, std::string const& group);

}  // namespace odradek::kafka
