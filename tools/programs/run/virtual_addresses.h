// The host names and ports that programs see in virtual time (see program_run.h). They resemble
// those of a Compose network.
//
// `localhost:PORT` leads to the program's own listener, or else to a broker, to the program or
// service that declares the port, or to the first one that listens there.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/programs/run/program_cluster.h"
#include "tools/programs/supervisor/supervisor.h"

namespace odradek::cli {

class VirtualAddresses {
public:
    // Chooses the ports of the brokers and the schema registry. `scratch_cluster` is not the run's.
    void assign_ports(kafka::Cluster& scratch_cluster, kafka::ExternalSetup& setup);
    // Afterwards, `settings` refers to this object and to the cluster.
    void configure(supervisor::Settings& settings, ProgramCluster& cluster);

    bool is_registry_port(std::uint16_t port) const { return registry_ports_.contains(port); }
    // The broker that gets a connection. A port that belongs to no broker leads to the listening
    // brokers in turn.
    kafka::BrokerId choose_broker(std::uint16_t port, ProgramCluster& cluster);

private:
    std::vector<kafka::BrokerId> listening_brokers(std::uint16_t port,
                                                   ProgramCluster& cluster) const;
    supervisor::PortState port_state(supervisor::ProgramId program, std::uint16_t port,
                                     ProgramCluster& cluster) const;

    std::map<std::uint16_t, kafka::BrokerId> brokers_;
    std::set<std::uint16_t> bootstrap_ports_;  // From brokerAliases.
    std::set<std::uint16_t> registry_ports_;
    std::set<std::uint16_t> program_ports_;
    std::size_t bootstrap_connections_{0};
};

// The brokers' host names: the declared aliases, and the usual names that no program or service
// has.
std::vector<std::string> broker_host_names(kafka::Scenario const& scenario);

}  // namespace odradek::cli
