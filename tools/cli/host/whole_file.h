// Files that are read or written in one go.
#pragma once

#include <string>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

// The whole file; UserError (74) with the reason if it cannot be read.
std::string read_file(std::string const& path);
// All of stdin; read once, however often it is asked for.
std::string const& read_stdin();

// In place of what it was; UserError (74) with the reason if it cannot be written.
void write_file(std::string const& path, std::string const& text);

// Whether it says that there is no room left: where a result must be told in any case.
bool is_full_disk(UserError const& error);

// Before work that takes long: whether write_file() will be able to. Changes nothing. UserError
// (74).
void check_writable(std::string const& path);

}  // namespace odradek::cli
