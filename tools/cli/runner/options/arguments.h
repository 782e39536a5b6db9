// The arguments that several commands share. Others are declared with their command. Values are
// kept as typed; commands parse and validate them with tools/cli/output/values.h.
#pragma once

#include <string>
#include <vector>

namespace odradek::cli {

struct OutputArguments {
    std::string format{"text"};
    std::string color{"auto"};
    std::string exit_code_style{"plain"};
    bool quiet{false};
    bool verbose{false};
};

// Selects the scenarios to run, and overrides their values.
struct ScenarioArguments : OutputArguments {
    std::vector<std::string> files;
    std::string exhibit;   // A known bug to enable (see `odradek museum list`).
    bool with_fix{false};  // Runs the exhibit's scenario with that bug fixed.
    std::string seed;
    std::string seeds;
    std::string variant;
    std::vector<std::string> set;
    bool lenient_config{false};
    std::string until;
    std::string jobs;
    bool with_programs{false};  // The command starts the programs of the scenario.
    std::string instances;      // The instance count of each program.
    std::string real;           // A Kafka release or folder; empty for a simulated run.
    bool virtual_time{false};   // With `real`.
};

}  // namespace odradek::cli
