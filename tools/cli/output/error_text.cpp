#include "tools/cli/output/error_text.h"

#include <cstdio>

#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/cli/output/json_text.h"

namespace odradek::cli {

using Json = nlohmann::ordered_json;

static kafka::Diagnostic diagnostic_of_error(UserError const& error)
{
    kafka::Diagnostic diagnostic;
    diagnostic.file = error.file;
    diagnostic.message = error.message;
    diagnostic.suggestion = error.suggestion;
    return diagnostic;
}

void report(UserError const& error, bool json, char const* usage_hint)
{
    if (json) {
        std::fputs(errors_json({diagnostic_of_error(error)}, error.code).c_str(), stdout);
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
        line += std::string{"\n"} + usage_hint;
    std::fputs((line + "\n").c_str(), stderr);  // Unlike fmt::print, it never throws.
}

static void print_error_line(std::vector<kafka::Diagnostic> const& diagnostics, ExitCode code)
{
    std::puts(Json::parse(errors_json(diagnostics, code)).dump().c_str());
    std::fflush(stdout);
}

void report_on_one_line(UserError const& error)
{
    report(error, false);
    print_error_line({diagnostic_of_error(error)}, error.code);
}

void report_on_one_line(std::vector<kafka::Diagnostic> const& diagnostics)
{
    std::fputs(kafka::render(diagnostics).c_str(), stderr);
    print_error_line(diagnostics, ExitCode::invalid);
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
