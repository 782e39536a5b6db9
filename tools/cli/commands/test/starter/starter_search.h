// The starter's sequence of probes: until the programs stay up, then with the example input, and
// last with the proposed flows.
#pragma once

#include "tools/cli/commands/test/starter/example_input.h"
#include "tools/cli/commands/test/starter/flow_proposal.h"

namespace odradek::cli {

struct StarterExample {
    std::vector<importer::CurlRequest> requests;
    std::size_t logins{0};  // This many of the requests come first and run once.
    std::string topic;
    std::string record;
};

struct StarterFindings {
    Probe probe;  // The most informative one.
    std::vector<ProposedFlow> flows;
    std::string obstacle;  // The reason if there is no flow.
};

// Completes the draft, including its faults.
StarterFindings search_flows(ScenarioDraft& draft, StarterExample const& example,
                             ProgramArguments const& arguments, bool is_quiet);

}  // namespace odradek::cli
