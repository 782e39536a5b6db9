// Plans the servers of a scenario: names, log directories and server.properties. The scenario's
// Kafka settings are copied unchanged, except for listeners and paths, which are overridden.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/scenario/scenario.h"

namespace odradek::cli {

// What a server in KRaft mode logs once it serves.
inline constexpr std::string_view server_ready_message = "Kafka Server started";

// Where a server has the cluster's metadata from: the metadata log, or ZooKeeper, or, on the way
// from there, both (KIP-866).
enum class MetadataFrom : std::uint8_t { log, zookeeper, both };

// One process.
struct PlannedServer {
    std::string name;  // As in the simulated run: "broker-1", "controller-0".
    std::int32_t node_id{0};
    bool is_broker{false};
    bool is_controller{false};
    bool is_zookeeper{false};
    bool is_spare{false};
    bool votes{false};             // From the beginning.
    std::uint64_t disk_number{0};  // How often its disk was replaced.
    std::string folder;            // Everything of it is below.
    std::vector<std::string> log_dirs;
    std::string metadata_log_dir;
    std::string rack;
    kafka::ConfigMap config;           // The scenario's, with what it says of this node alone.
    std::set<std::string> sasl_users;  // If there are any, clients use a SASL listener.
    kafka::ConfigMap store_config;     // Empty without tiered storage.

    std::string properties_file() const { return folder + "/server.properties"; }
    std::string log_file() const { return folder + "/server.log"; }
    // What it logs once it serves: a broker is unfenced then, a controller has joined its quorum,
    // and a server of ZooKeeper its ensemble.
    std::string ready_message(MetadataFrom from) const;
};

// Maps a comma-separated list of the scenario's log directories into the folder of a server.
std::string real_directories(std::string const& server_folder, std::string const& list);

// Also those that a migration from ZooKeeper is to start.
std::vector<PlannedServer> planned_servers(kafka::Scenario const& scenario,
                                           std::string const& folder);

// Where a server listens, and at which port others find it: that of the relay before it. 0: it has
// no such listener.
struct ServerPorts {
    std::uint16_t broker{0};
    std::uint16_t broker_relay{0};
    std::uint16_t controller{0};
    std::uint16_t controller_relay{0};
    std::uint16_t sasl{0};
    std::uint16_t sasl_relay{0};
    std::string zookeeper{};  // The ensemble, as this server finds it: zookeeper.connect.
};

// Where the quorum is found, by its relays: "3000@127.0.0.1:9093,..."; where voters can change
// (kraft.version 1, KIP-853), "127.0.0.1:9093,...".
std::string quorum_addresses(std::vector<PlannedServer> const& servers,
                             std::vector<ServerPorts> const& server_ports, bool voters_can_change);

// The lines of server.properties. `quorum`: its addresses.
std::string server_properties(PlannedServer const& server, ServerPorts const& server_ports,
                              std::string const& quorum, bool voters_can_change,
                              MetadataFrom from = MetadataFrom::log);

// With kraft.version 1.
bool voters_can_change(kafka::ClusterSpec const& cluster);

}  // namespace odradek::cli
