// Creates the producers, consumers and transform applications of a scenario's workloads.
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

// Adds each client on its own host, and the built-in admin client that creates the topics. Starts
// none of them.
void add_clients(Engine& engine, Names& names, Scenario const& scenario, sim::Storage* storage,
                 Roster& roster);
// They follow all other processes, whose node IDs key their random draws. A test can therefore add
// one without changing the run before its start.
void add_scripted_clients(Engine& engine, Names& names, Scenario const& scenario,
                          sim::Storage* storage, Roster& roster);

// The client identities that brokers need for quotas. Empty if the scenario never sets a quota.
sim::Ref<ClientDirectory> client_directory(Scenario const& scenario);

// Lets every client auto-create a deleted topic, even one that has never seen it. Until then, such
// a client assumes that the scenario has yet to create the topic.
void allow_recreation(Engine& engine, Roster const& roster, std::string const& topic);

}  // namespace odradek::kafka
