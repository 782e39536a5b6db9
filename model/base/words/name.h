// How words name things: one name for one process, wherever it is spoken of.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// "broker-2", "controller-0"; in a test of one role, without a cluster, "broker-2" for each.
std::string name(BrokerId id, sim::Who const& who);
std::string name(sim::NodeId node, sim::Who const& who);

// "broker-1", "broker-1 and broker-2", "broker-1, broker-2 and broker-3"; `last` may be " or ".
std::string names(std::vector<BrokerId> const& ids, sim::Who const& who,
                  std::string_view last = " and ");

// "[3, 1]", as Kafka lists replicas.
std::string ids(std::vector<BrokerId> const& list);

// A member of a classic group is its client's name with a uuid behind it: "billing[0]".
std::string_view client_of(std::string_view member);

// As exact as a reader needs it: "10.042 s", not "10.04200062 s".
std::string brief(sim::Duration duration);

}  // namespace odradek::kafka::words
