// Turns Compose files or the brokers' properties into a scenario for `odradek serve`. Unlike
// `odradek new`, it keeps their listeners and security, and adds no workload or fault.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tools/cli/importer/served/key_store.h"

namespace odradek::importer {

struct ServedImport {
    std::string scenario;  // Its passwords are hashed.
    std::vector<std::string> differences;
    std::vector<KeyStore> key_stores;
    // "file:line" of the input that a JSON pointer comes from; empty if there is none.
    std::function<std::string(std::string const&)> origin_of;
};

bool is_cluster_definition(std::string const& file);  // By its name.

// `variables` are the shell's. Throws a UserError (65 or 74).
ServedImport import_served_cluster(std::vector<std::string> const& files,
                                   std::map<std::string, std::string> const& variables);

}  // namespace odradek::importer
