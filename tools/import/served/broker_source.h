// A broker's definition: its settings, and the container in which it would run.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>

#include "tools/import/input/env_reader.h"
#include "tools/import/yaml/kafka_image.h"

namespace odradek::importer {

// Each lookup marks its subject as used (see unused_input.h).
struct BrokerSource {
    struct Usage {
        std::set<std::string, std::less<>> settings;
        std::set<std::string> variables;
    };

    Origin origin;
    Settings settings;
    YamlNode const* container{nullptr};  // A resolved service. Null if the broker runs on the host.
    Environment variables;               // Of its process.
    ImageFamily family{ImageFamily::unknown};
    std::shared_ptr<Usage> used{std::make_shared<Usage>()};  // The brokers of a cluster share it.

    std::string setting(std::string_view key) const;
    std::string variable(std::string const& name) const;
    // The host's path of a file that the broker reads. Nothing if it is not mounted or not there.
    std::optional<std::string> host_file(std::string const& path) const;
};

}  // namespace odradek::importer
