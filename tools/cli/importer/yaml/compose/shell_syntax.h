// Splits a shell script into statements, and finds the ends of quotes and substitutions.
#pragma once

#include <string_view>

#include "tools/cli/importer/facts.h"

namespace odradek::importer {

// A simple command, `for NAME in WORD...`, `case WORD in`, `function NAME`, or a single keyword
// such as `then` or `{`. Redirections are left out.
struct ShellStatement {
    Words words;               // As written, with their quotes.
    std::int32_t line{0};      // From 0.
    bool follows_test{false};  // As in `[ -n "$X" ] && COMMAND`.
    bool writes_file{false};
    std::string here_document{};
};

std::vector<ShellStatement> shell_statements(std::string_view script);

// The position after the character, escape, quote or substitution that begins at `start`.
std::size_t end_of_shell_token(std::string_view text, std::size_t start);

}  // namespace odradek::importer
