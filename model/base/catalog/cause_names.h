// The names of the causes that `expect.allow` can accept; tools/manual/reference/causes.md
// describes them.
#pragma once

#include <string_view>
#include <vector>

#include "model/base/catalog/vocabulary.h"

namespace odradek::kafka {

// Stands for all known bugs of the simulated Kafka version.
inline constexpr std::string_view all_known_bugs = "known-kafka-bugs";

// Includes `all_known_bugs` and every protocol switch.
std::vector<Word> const& known_causes();

}  // namespace odradek::kafka
