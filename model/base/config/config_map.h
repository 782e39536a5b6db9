// Configuration as it was written down.
#pragma once

#include <functional>
#include <map>
#include <string>

namespace odradek::kafka {

// What a user wrote: key -> value as Kafka would read it from a properties file.
using ConfigMap = std::map<std::string, std::string, std::less<>>;

}  // namespace odradek::kafka
