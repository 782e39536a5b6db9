// What was done to a cluster, in words for who asks why something went wrong.
#pragma once

#include <string>
#include <vector>

#include "model/cluster/cluster.h"
#include "model/cluster/deed.h"

namespace odradek::kafka::explain {

// "the network is bad between broker-1 and broker-2, for 5 s: a message takes 2 s", "broker-1
// crashes".
std::string words_of(Deed const& deed, Cluster const& cluster);

// When it is over: "broker-2 starts again".
std::string end_of(Deed const& deed, Cluster const& cluster);
// For a real run, whose steps are not in `cluster`.
std::string end_of(Deed const& deed, std::vector<Deed> const& applied, Cluster const& cluster);

// Whose condition is another one meanwhile.
std::vector<std::string> processes_of(Deed const& deed, Cluster const& cluster);

}  // namespace odradek::kafka::explain
