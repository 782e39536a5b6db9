// Downloads the published jars of a Kafka release with Maven and caches them.
#pragma once

#include <string>

#include "model/base/versions/version.h"

namespace odradek::cli {

// Where they are kept, and what else is made once for each Kafka. UserError if there is no place.
std::string kafka_cache();

// The folder with the jars of that release, "4.4.0": below $XDG_CACHE_HOME or ~/.cache, whole or
// not there; runs that want it at the same time wait for the one that fetches it. UserError if
// there is no such release, or no Maven.
std::string published_kafka(std::string const& release);
// Likewise for the test jar that contains LocalTieredStorage. Installations do not include it.
std::string published_test_store(std::string const& release, kafka::KafkaVersion series);

}  // namespace odradek::cli
