// What went wrong, as text on stderr or as one JSON object on stdout.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/diagnostics.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

inline constexpr char const* bug_hint =
    "this is a bug in odradek; please report it and include the command line";

inline constexpr char const* help_hint =
    "Run `odradek help` to list the commands, or `odradek help COMMAND` for options.";

// In text, `usage_hint` follows a usage error.
void report(UserError const& error, bool json, char const* usage_hint = help_hint);

// For a server, whose caller reads only the first line: one line of JSON, and text on stderr.
void report_on_one_line(UserError const& error);
void report_on_one_line(std::vector<kafka::Diagnostic> const& diagnostics);

// {"schema":"odradek/error/1","exitCode":65,"errors":[...]}; warnings among the diagnostics are in
// "warnings".
std::string errors_json(std::vector<kafka::Diagnostic> const& diagnostics, ExitCode code);

}  // namespace odradek::cli
