// Separate from load.cpp, which the C++ library links without the terminal output.
#include <fmt/format.h>

#include "tools/cli/output/error_text.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/loading/load.h"

namespace odradek::cli {

void print_diagnostics(std::vector<kafka::Diagnostic> const& diagnostics, bool invalid,
                       OutputArguments const& arguments)
{
    if (invalid && arguments.format == "json")
        fmt::print("{}", errors_json(diagnostics, ExitCode::invalid));
    else if (invalid || !arguments.quiet)
        fmt::print(stderr, "{}",
                   paint_diagnostics(kafka::render(diagnostics),
                                     Paint{shows_color(arguments.color, stderr)}));
}

void print_load_diagnostics(std::string const& file, kafka::ReadResult const& read,
                            ScenarioArguments const& arguments)
{
    print_diagnostics(read.diagnostics, read.has_errors(), arguments);
    if (!read.has_errors())
        tell_version(file, read, arguments);
}

}  // namespace odradek::cli
