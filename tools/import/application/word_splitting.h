// Splits words by the rules of Compose and of Dockerfiles.
#pragma once

#include <string_view>

#include "tools/cli/host/shell_words.h"
#include "tools/import/facts.h"

namespace odradek::importer {

// Splits the string form of `command`. Compose ends it at the first shell operator, which sets
// `needs_shell`.
cli::CommandLine split_compose_command(std::string_view text, Origin const& origin);

// Splits at white space outside quotes and ${...}, and changes nothing else.
Words split_dockerfile_words(std::string_view text);

}  // namespace odradek::importer
