// The clients of a cluster: what a workload says becomes a producer, a consumer, or an application
// that transforms.
#pragma once

#include <string>

#include "model/base/process/names.h"
#include "model/cluster/process.h"
#include "model/cluster/roster.h"
#include "model/kafka/broker/client_directory.h"
#include "model/scenario/scenario.h"

namespace odradek::sim {
class Storage;
}  // namespace odradek::sim

namespace odradek::kafka {

// Each on a host of its own, and the cluster's own admin, who creates the topics. Nobody runs yet.
void add_clients(Engine& engine, Names& names, Scenario const& scenario, sim::Storage* storage,
                 Roster& roster);

// What brokers know of them. Empty where nobody has a quota, nor will have one.
sim::Ref<ClientDirectory> client_directory(Scenario const& scenario);

// Lets every client auto-create a deleted topic, even one that has never seen it. Until then, such
// a client assumes that the scenario has yet to create the topic.
void allow_recreation(Engine& engine, Roster const& roster, std::string const& topic);

}  // namespace odradek::kafka
