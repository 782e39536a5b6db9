// A broker's definition: its settings, and the container in which it would run.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "tools/cli/importer/application/compose_service.h"
#include "tools/cli/importer/yaml/kafka_image.h"

namespace odradek::importer {

struct BrokerSource {
    Origin origin;
    Settings settings;
    std::shared_ptr<ComposeService const> container;  // Null if the broker runs on the host.
    Environment variables;                            // Of its process.
    ImageFamily family{ImageFamily::unknown};

    std::string setting(std::string_view key) const;
    std::string variable(std::string const& name) const;
    // The host's path of a file that the broker reads. Nothing if it is not mounted or not there.
    std::optional<std::string> host_file(std::string const& path) const;
    // The port at which the host reaches a port of the broker.
    std::optional<std::int32_t> published_port(std::int32_t port) const;
};

}  // namespace odradek::importer
