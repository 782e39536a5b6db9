// Many test suites start Redpanda in place of Kafka. Its listeners are served by a Kafka broker.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/cli/importer/yaml/field_reader.h"

namespace odradek::importer {

struct RedpandaServer {
    NodeFacts node;
    std::optional<std::int32_t> registry_port;  // On the host.
};

// Returns nothing if the resolved service is no Redpanda server. `default_id` is for one without
// --node-id.
std::optional<RedpandaServer> read_redpanda(YamlNode const& service, FieldReader const& read,
                                            std::size_t default_id);

bool has_redpanda_image(YamlNode const& service, FieldReader const& read);

}  // namespace odradek::importer
