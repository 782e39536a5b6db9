// Creates the servers of a KRaft cluster: controllers, brokers and combined nodes.
// zookeeper_servers.h is the counterpart for ZooKeeper mode.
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

// Adds each server and its host, without starting it.
void add_kraft_servers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                       sim::Storage* storage, Roster& roster);
// Creates the replacement for a stopped server, with another Kafka version and the same files.
Process kraft_server(NodeId node, KafkaVersion version, Scenario const& scenario,
                     std::uint64_t seed, Roster const& roster);

// -- Migration from ZooKeeper (KIP-866)
// Adds `count` controllers, each on its own host.
void add_migration_controllers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                               zookeeper::Client::Config const& zookeeper, std::int32_t count,
                               sim::Storage* storage, Roster& roster);
// Creates the component with which a ZooKeeper-mode broker registers with those controllers.
KRaftRegistration kraft_registration(Scenario const& scenario, std::uint64_t seed,
                                     Roster const& roster, Broker::Config const& broker);
// Creates the KRaft-only replacement for a broker or controller. It uses the same files.
Process migrated_server(NodeId node, Scenario const& scenario, std::uint64_t seed,
                        Roster const& roster);

}  // namespace odradek::kafka
