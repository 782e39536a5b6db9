// Parses Java properties into settings with line numbers.
#pragma once

#include <string_view>

#include "tools/import/facts.h"

namespace odradek::importer {

// `start` is the origin of the first line. Values are trimmed, and variables are not expanded.
// A line that may be a stray part of a secret gets the key `hidden_key` and an empty value.
// If it is also a valid property, it keeps both and gets the spelling `hidden_key`.
Settings parse_properties(std::string_view text, Origin const& start);

// The place for further properties in the text that has these.
Container container_after(Settings const& properties);

}  // namespace odradek::importer
