// The requests of the Python package that concern scripted clients; see json_lines.h.
#pragma once

#include <functional>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "tools/library/odradek/simulation.h"

namespace odradek {

// Sends a message to the Python package, and returns its reply.
using RemoteCall = std::function<nlohmann::json(nlohmann::json const&)>;

bool is_client_request(std::string const& op);
nlohmann::json perform_client_request(Simulation& simulation, std::string const& op,
                                      nlohmann::json const& request, RemoteCall const& remote);

}  // namespace odradek
