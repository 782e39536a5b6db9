// Reports the traffic between racks, and connections that failed at a load balancer or an address.
#pragma once

#include <vector>

#include "model/cluster/deed.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

bool has_several_racks(ClusterSpec const& cluster);
void add_cross_rack_traffic(Situation const& cluster, RunResult& result);

void add_connection_notices(std::vector<Deed> const& applied, Situation const& cluster,
                            Findings& notices);

}  // namespace odradek::kafka
