#include "tools/text/error_text.h"

#include <cstdio>

#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/text/json_text.h"

namespace odradek::cli {

using Json = nlohmann::ordered_json;

void report(UserError const& error, bool json)
{
    if (json) {
        kafka::Diagnostic diagnostic;
        diagnostic.file = error.file;
        diagnostic.message = error.message;
        diagnostic.suggestion = error.suggestion;
        std::fputs(errors_json({diagnostic}, error.code).c_str(), stdout);
        if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)
            return;
    }
    std::string line = error.code == ExitCode::internal ? "odradek: internal error: " : "odradek: ";
    if (!error.file.empty())
        line += sim::one_line(error.file) + ": ";
    line += sim::one_line(error.message);
    if (!error.suggestion.empty())
        line += "; " + sim::one_line(error.suggestion);
    if (error.code == ExitCode::usage)
        line += "\nRun `odradek help` to list the commands, or `odradek help COMMAND` for options.";
    std::fputs((line + "\n").c_str(), stderr);  // Unlike fmt::print, it never throws.
}

std::string errors_json(std::vector<kafka::Diagnostic> const& diagnostics, ExitCode code)
{
    Json json;
    json["schema"] = "odradek/error/1";
    json["exitCode"] = static_cast<int>(code);
    json["errors"] = Json::array();
    json["warnings"] = Json::array();
    for (kafka::Diagnostic const& diagnostic : diagnostics)
        json[diagnostic.severity == kafka::Severity::error ? "errors" : "warnings"].push_back(
            diagnostic_json(diagnostic));
    return dump(json);
}

}  // namespace odradek::cli
