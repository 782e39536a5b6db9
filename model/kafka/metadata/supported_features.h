// What the software of a node understands, as it says when it registers (KIP-584).
#pragma once

#include <cstdint>
#include <vector>

#include "model/base/metadata/records.h"
#include "model/base/versions/version.h"

namespace odradek::kafka {

// Of metadata.version.
std::int16_t lowest_supported_level(KafkaVersion version);
// Of a node that runs that Kafka; by name.
std::vector<SupportedFeature> supported_features(KafkaVersion version);

}  // namespace odradek::kafka
