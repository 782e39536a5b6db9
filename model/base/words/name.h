// Formats names for the trace, so that a process has the same name everywhere.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// "broker-2", "controller-0". Without a cluster, as in unit tests, every node is named as a broker.
std::string name(BrokerId id, sim::Who const& node_names);
std::string name(sim::NodeId node, sim::Who const& node_names);

// "broker-1", "broker-1 and broker-2", "broker-1, broker-2 and broker-3"; `last` may be " or ".
std::string names(std::vector<BrokerId> const& ids, sim::Who const& node_names,
                  std::string_view last = " and ");

// "[3, 1]", as Kafka lists replicas.
std::string ids(std::vector<BrokerId> const& list);

// Strips the UUID from a classic member id, leaving the client's name: "billing[0]".
std::string_view client_of(std::string_view member);

// Shortens a duration for display: "10.042 s", not "10.04200062 s".
std::string brief(sim::Duration duration);

}  // namespace odradek::kafka::words
