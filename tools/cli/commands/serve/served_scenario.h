// Loads the scenarios of `odradek serve` from its files and options.
#pragma once

#include <list>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/commands/serve/serve_settings.h"
#include "tools/cli/host/scratch_directory.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// Everything that one server needs.
struct ClusterLaunch {
    std::string name;  // Empty if the input has only this cluster.
    Sweep sweep;       // One variant with one seed.
    ServeArguments arguments;
    ServeSettings settings;
};

class ServedScenarios {
public:
    // Prints the diagnostics of the files. Throws a UserError for other problems.
    ServedScenarios(ServeArguments const& arguments, ServeSettings const& settings);

    std::vector<ClusterLaunch> clusters;  // Empty if the files are invalid.
    std::vector<std::string> unserved_security;
    std::string compose_override;  // Empty without --containers.

private:
    std::list<std::optional<ScratchDirectory>> key_stores_;  // Imported ones, as PEM files.
};

}  // namespace odradek::cli
