// The changes of a run that `debug` takes at its prompt, and that `debug` and `replay` take in
// --then: `skip N`, `move N TIME`, and steps, with or without `do`.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/time.h"

namespace odradek::cli {

struct FaultEdit {
    std::size_t fault{0};              // Its number in `show faults`.
    std::optional<sim::Instant> time;  // Empty: it is skipped.
};

// Empty if the change adds steps. Throws a UserError for a missing or invalid argument.
std::optional<FaultEdit> read_fault_edit(std::string const& change);
std::string steps_in_change(std::string const& change);  // JSON, or the name of a file.

std::pair<std::string, std::string> first_word_and_rest(std::string const& line);
sim::Instant printed_time(std::string_view command, std::string text);  // Also "1.5 s".

}  // namespace odradek::cli
