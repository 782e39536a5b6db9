// The servers of a cluster that keeps its metadata in a log of its own (KRaft): controllers,
// brokers, or both in one. Another kind of cluster has a file of its own beside this one.
#pragma once

#include <cstdint>

#include "model/cluster/process.h"
#include "model/cluster/roster.h"
#include "model/scenario/scenario.h"

namespace odradek::sim {
class Storage;
}  // namespace odradek::sim

namespace odradek::kafka {

class BrokerConfigs;

// The part that is the same in KRaft and ZooKeeper mode.
Broker::Config common_broker_config(Scenario const& scenario, BrokerId id, std::string cluster_id,
                                    BrokerConfigs& configs);
// Adds a wire listener if the cluster serves external clients.
Process with_listener(Scenario const& scenario, Process broker);
// The remote store is the last process, after the admin client.
NodeId remote_store_node(Scenario const& scenario);

// Each on its host. Nobody runs yet.
void add_kraft_servers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                       sim::Storage* storage, Roster& roster);
// What an operator installs between a stop and a start: that server in another version of Kafka,
// for the files of the one before.
Process kraft_server(NodeId node, KafkaVersion version, Scenario const& scenario,
                     std::uint64_t seed, Roster const& roster);

// -- Beside a cluster with ZooKeeper, which is to come here (KIP-866)
// So many controllers, on hosts of their own.
void add_migration_controllers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                               zookeeper::Client::Config const& zookeeper, std::int32_t count,
                               sim::Storage* storage, Roster& roster);
// What a broker in ZooKeeper mode has to do with them.
KRaftRegistration kraft_registration(Scenario const& scenario, std::uint64_t seed,
                                     Roster const& roster, Broker::Config const& broker);
// A broker or a controller that knows of no ZooKeeper any more, for the files of the one before.
Process migrated_server(NodeId node, Scenario const& scenario, std::uint64_t seed,
                        Roster const& roster);

}  // namespace odradek::kafka
