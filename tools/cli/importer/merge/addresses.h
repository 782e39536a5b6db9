// Advertised addresses that cannot work. The simulation has no addresses, so a scenario would
// otherwise pass although the real cluster cannot replicate.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/importer/merge/plan.h"

namespace odradek::importer {

struct AddressProblem {
    Origin origin;
    std::string text;
};

std::vector<AddressProblem> address_problems(Facts const& facts, ClusterPlan const& plan);

}  // namespace odradek::importer
