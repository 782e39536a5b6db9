// Translates the command line of `odradek ctl` into a request to the control API.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/host/http/http_message.h"
#include "tools/cli/runner/options/arguments.h"

namespace odradek::cli {

struct CtlArguments : OutputArguments {
    std::string command;
    std::vector<std::string> operands;
    std::string url;
    std::string timeout;
    std::string members;
    // The fields of a timeline step that is given as options instead of JSON.
    std::string lasts;  // --for
    std::string id;
    std::string when;
    std::vector<std::string> with;
    std::vector<std::string> between;
};

// Throws a UserError if the arguments do not form a command.
web::Request ctl_request(CtlArguments const& arguments);

}  // namespace odradek::cli
