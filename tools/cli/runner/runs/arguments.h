// What can be typed behind run.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

struct RunArguments : ScenarioArguments {
    bool story{false};
    std::string from;   // Of the story,
    std::string to;     // as far as that,
    std::string about;  // and only what is about this.
    std::string out;
    std::string backend;
    std::string data;
    bool no_fsync{false};
    bool print_resolved{false};
    std::vector<std::string> reports;  // "html=FILE"
    // Empty when it was not asked for; an empty text is the default share.
    std::vector<std::string> check_determinism;
    bool check_reckoning{false};
};

void run_options(Options& options, RunArguments& a);

// Of a line that repeats a run, without the name of the program; UserError if it calls another
// verb.
RunArguments run_arguments_of(std::vector<std::string> const& words);

}  // namespace odradek::cli
