// The command-line arguments of `odradek run`.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

struct StoryArguments {
    bool story{false};  // Prints a trace of the run.
    std::string from;   // The start of the trace.
    std::string to;     // The end of the trace.
    std::string about;  // Restricts the trace to this subject.
};

// Declares --story and its filters.
void story_options(Options& options, StoryArguments& a);

struct RunArguments : ScenarioArguments, StoryArguments {
    std::string symptom;
    std::string out;
    std::string backend;
    std::string data;
    bool no_fsync{false};
    bool print_resolved{false};
    std::vector<std::string> reports;  // "html=FILE"
    // Empty if the option is absent. An empty string selects the default fraction.
    std::vector<std::string> check_determinism;
    bool check_reckoning{false};  // Reruns without fast-forwarding, and compares the outcomes.
    std::string client_events;    // A file name.
};

void run_options(Options& options, RunArguments& a);

// Parses the command line that reproduces a run, without the program name. Throws UserError if it
// names another command.
RunArguments run_arguments_of(std::vector<std::string> const& words);

}  // namespace odradek::cli
