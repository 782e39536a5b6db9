// Finds the properties file that the server of a Compose service reads.
#pragma once

#include "tools/cli/importer/yaml/compose/compose_server.h"

namespace odradek::importer {

// The command of a Kafka container.
struct StartCommand {
    std::string text;

    // True if it runs the image's launcher script. Only a launcher reads the environment variables.
    [[nodiscard]] bool runs_launcher() const;
    [[nodiscard]] bool is_direct() const;  // True if it runs kafka-server-start instead.
    [[nodiscard]] std::string properties_path() const;  // The argument of kafka-server-start.
    [[nodiscard]] bool copies_or_edits(std::string const& path) const;
};

// Gives the server the settings of the mounted input file that it reads, and reports the mounted
// files that it does not read. Returns the host path of the file that it reads, even if that file
// is not among the inputs.
std::optional<std::string> read_mounted_properties(ComposeServer& server,
                                                   StartCommand const& command,
                                                   FieldReader const& read);

// The host path of a mounted file that configures a Kafka server, or empty.
std::string mounted_server_file(YamlNode const& service, FieldReader const& read);

// The settings of the file in Kafka's distribution that the command starts; empty for other files.
Settings stock_properties(ComposeServer const& server, StartCommand const& command,
                          Settings const& overrides);

}  // namespace odradek::importer
