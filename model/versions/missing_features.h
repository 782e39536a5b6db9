// What Kafka has and this simulator lacks, found by the names that a scenario would ask for it
// with.
#pragma once

#include <string>
#include <string_view>

namespace odradek::kafka {

// "share groups: KIP-932, Kafka 4.2" for "share.session.timeout.ms"; empty if it is none of them.
std::string missing_feature(std::string_view name);

}  // namespace odradek::kafka
