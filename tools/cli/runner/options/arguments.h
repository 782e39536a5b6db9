// What several verbs can be told, in the same words. What only one takes stands beside that verb.
// Values are texts as typed; verbs read them with tools/cli/output/values.h, which says what is
// wrong with them.
#pragma once

#include <string>
#include <vector>

namespace odradek::cli {

// How a verb speaks.
struct OutputArguments {
    std::string format{"text"};
    std::string color{"auto"};
    std::string exit_code_style{"plain"};
    bool quiet{false};
    bool verbose{false};
};

// What is run, and what is changed in it first.
struct ScenarioArguments : OutputArguments {
    std::vector<std::string> files;
    std::string exhibit;
    bool with_fix{false};
    std::string seed;
    std::string seeds;
    std::string variant;
    std::vector<std::string> set;
    bool lenient_config{false};
    std::string until;
    std::string jobs;
    bool with_programs{false};  // The command starts the programs of the scenario.
    std::string instances;      // Of each program.
    std::string real;           // A release or a folder of Kafka; empty: only simulated.
    bool virtual_time{false};   // With `real`.
};

}  // namespace odradek::cli
