// What Kafka has and this simulator lacks, found by the names that a scenario would ask for it
// with.
#pragma once

#include <string>
#include <string_view>

namespace odradek::kafka {

// "streams groups: KIP-1071, Kafka 4.2" for "streams.version"; empty if it is none of them.
std::string missing_feature(std::string_view name);

}  // namespace odradek::kafka
