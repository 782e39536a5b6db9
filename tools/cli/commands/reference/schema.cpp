// `odradek schema`: the JSON schema of scenario files.
#include <cstdio>

#include <fmt/format.h>

#include "model/scenario/reader.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

static ExitCode schema(OutputArguments const& /*none*/)
{
    std::string text = kafka::scenario_schema();
    if (!text.ends_with('\n'))
        text += '\n';
    fmt::print("{}", text);
    return ExitCode::held;
}

Subcommand schema_verb()
{
    return {+[](Options&, OutputArguments&) {}, schema};
}

}  // namespace odradek::cli
