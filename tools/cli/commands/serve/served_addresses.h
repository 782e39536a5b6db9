// The hosts and ports of a served cluster: those of its scenario, unless options replace them.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/serve/serve_settings.h"
#include "tools/cli/commands/serve/served_tls.h"

namespace odradek::cli {

// Applies --port and --advertise, and gives each port a host. Throws a UserError (64).
std::vector<BrokerPort> with_address_options(std::vector<BrokerPort> ports,
                                             ServeSettings const& settings);
std::vector<std::string> advertised_hosts(std::vector<BrokerPort> const& ports);
// Call these two with bound ports.
void advertise_ports(std::vector<BrokerPort> const& ports, kafka::ExternalSetup& setup);
// The fields of "odradek/serve/1" that tell clients how to connect.
ControlJson describe_ports(std::vector<BrokerPort> const& ports, ServeSettings const& settings,
                           ServedTls const& tls);

}  // namespace odradek::cli
