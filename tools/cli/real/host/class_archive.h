// Builds a JVM class data sharing archive (JEP 350) for Kafka, which halves the CPU time of a
// server's startup.
#pragma once

#include <string>

#include "tools/cli/real/host/kafka_home.h"

namespace odradek::cli {

// That of the jars in `folder`, a file beside it. Made the first time, by a server that starts and
// ends. Empty: this Java cannot make one.
std::string class_archive(KafkaHome const& kafka, std::string const& folder);
// The same for an installation. The archive is in the cache, and a changed jar gets a new one.
std::string class_archive_of_installation(KafkaHome const& kafka);

}  // namespace odradek::cli
