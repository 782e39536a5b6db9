#include "tools/cli/runner/trials/read_for_trial.h"

#include <algorithm>
#include <utility>

namespace odradek::cli {

std::optional<kafka::Scenario> read_for_trial(ScenarioText const& text,
                                              ScenarioArguments const& arguments,
                                              std::vector<std::string> const& sets,
                                              DiagnosticLevel level,
                                              std::vector<kafka::Diagnostic>* printed)
{
    kafka::ReadOptions options;
    options.set = arguments.set;
    options.set.insert(options.set.end(), sets.begin(), sets.end());
    options.lenient_config = arguments.lenient_config;
    kafka::ReadResult read = refuse_external_workloads(read_text(text, options), text.name);
    bool const refuses = read.has_errors() && level != DiagnosticLevel::nothing;
    bool const warns = level == DiagnosticLevel::errors_and_warnings && !arguments.quiet;
    if (warns && !refuses && printed != nullptr) {
        std::erase_if(read.diagnostics, [&](kafka::Diagnostic const& warning) {
            return std::ranges::find(*printed, warning) != printed->end();
        });
        printed->insert(printed->end(), read.diagnostics.begin(), read.diagnostics.end());
    }
    if (refuses || warns)
        print_diagnostics(read.diagnostics, refuses, arguments);
    if (read.has_errors())
        return {};
    if (warns && sets.empty())
        tell_version(arguments.files.front(), read, arguments);
    return std::move(read.variants.front());
}

}  // namespace odradek::cli
