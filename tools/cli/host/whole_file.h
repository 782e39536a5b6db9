// Files that are read or written in one go, and the two rules for a command's outputs: they replace
// no input, and those of an interrupted command replace no earlier result.
#pragma once

#include <string>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

// The whole file; UserError (74) with the reason if it cannot be read. It becomes an input.
std::string read_file(std::string const& path);
// The same for text that a user has written. It is converted to UTF-8 by kafka::decode_text().
std::string read_text_file(std::string const& path);
// As read_file(), for a file that the command maintains itself, and so may replace.
std::string read_state_file(std::string const& path);
// Protects a file that is read by other means. Throws a UserError (64) if check_output() has seen
// it. Links and other spellings of a path are the same file.
void note_input(std::string const& path);
bool is_input(std::string const& path);
// Throws a UserError (64) if it is an input.
void require_no_input(std::string const& path);
// All of stdin; read once, however often it is asked for.
std::string const& read_stdin();

// For working files. Throws a UserError (74) with the reason if it cannot be written.
void write_file(std::string const& path, std::string const& text);
// For a result that the user has asked for. It refuses an input, and replaces an earlier file only
// with a complete one. After an interrupt, it writes NAME-interrupted.EXT beside an earlier file.
// Returns the path that it has written.
std::string write_output(std::string const& path, std::string const& text);

// Whether it says that there is no room left: where a result must be told in any case.
bool is_full_disk(UserError const& error);

// Throws before long work if write_output() will fail. Changes no file.
void check_output(std::string const& path);

}  // namespace odradek::cli
