// Configures a real ZooKeeper ensemble, builds zookeeper.connect and runs the ZooKeeper shell.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/cli/real/host/kafka_home.h"
#include "tools/cli/real/servers/server_files.h"

namespace odradek::cli {

class ClusterHost;

// Where one of them listens: for clients, for its followers, and for elections.
struct EnsemblePorts {
    std::uint16_t clients{0};
    std::uint16_t followers{0};
    std::uint16_t elections{0};
};

// Writes the files of those among `servers`: zoo.cfg in PlannedServer::properties_file(), and an
// id. None: the cluster has no ZooKeeper. UserError (74).
std::vector<EnsemblePorts> plan_ensemble(kafka::Scenario const& scenario,
                                         std::vector<PlannedServer> const& servers,
                                         ClusterHost& host);

// zookeeper.connect of that server, by doors of its own: nothing else tells who is calling.
std::string zookeeper_connect(PlannedServer const& server, std::vector<EnsemblePorts> const& ports,
                              ClusterHost& host);

// By ZooKeeper's shell, as operators do it; takes a second or two. Its words go to `log`.
void delete_znodes(std::vector<std::string> const& paths, std::string const& connect,
                   KafkaHome const& kafka, std::vector<std::string> const& jvm,
                   std::string const& log, ClusterHost& host);

}  // namespace odradek::cli
