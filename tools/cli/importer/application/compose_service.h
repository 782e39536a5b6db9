// One service of a Compose project, combined with its Dockerfile.
#pragma once

#include "tools/cli/importer/application/container_files.h"
#include "tools/cli/importer/application/scenario_draft.h"
#include "tools/cli/importer/yaml/field_reader.h"

namespace odradek::importer {

class ComposeService {
public:
    // `read` expands names, paths and numbers. In commands and variables, a value from `dotenv`
    // becomes {env:NAME}, so that the scenario does not contain it.
    ComposeService(YamlNode const& service, FieldReader const& read, Environment const& dotenv);

    std::string text(YamlNode const& value) const { return read_.peek(value).text; }
    // The value of the first of these variables that is set, unless it is a secret.
    std::string setting(std::initializer_list<char const*> names, std::string fallback) const;
    Words host_names() const;                              // Its own name comes first.
    std::map<std::uint16_t, std::uint16_t> ports() const;  // The container's port by the host's.

    YamlNode const& node;
    ContainerFiles files;  // Its image has the command and variables of the service.
    Words env_files;
    std::string image;    // Without registry and tag. With a Dockerfile, it is the base image.
    std::string missing;  // The user's next step, if a file is absent.
    std::set<std::string> unset_variables;

private:
    std::string with_placeholders(YamlNode const& value);
    Words command_words(YamlNode const& command);
    void read_dockerfile();
    void read_mounts();
    void read_variables();

    FieldReader const& read_;
    Environment const& dotenv_;
    Environment file_variables_;
};

// Resolves a path against the Compose file that contains `place`.
std::filesystem::path host_path(YamlNode const& place, std::string const& path);

// These add the service to the draft. The user's own command may be empty.
void add_compose_database(ComposeService const& service, ServiceKind const& kind,
                          ScenarioDraft& draft);
void add_compose_program(ComposeService const& service, Words const& own_command,
                         ScenarioDraft& draft);

}  // namespace odradek::importer
