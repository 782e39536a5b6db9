// Combines Compose files into one model, as `docker compose config` does.
#pragma once

#include "tools/import/yaml/field_reader.h"

namespace odradek::importer {

// Applies override files, `extends` and `env_file`, and removes the services of inactive profiles.
// In the result, `env_file` is a list, and the other fields with two forms are maps. References to
// files that are not among the inputs remain unreported.
YamlNode load_compose_project(std::vector<YamlNode> documents, ReadOptions const& options,
                              FieldReader const& read);

// The value of an entry of a service's `environment`. It does not report the entry.
VariableValue container_value(YamlNode const& variable, FieldReader const& read);

// True if `path`, written at `origin`, refers to the input file `name`. No file is accessed.
bool refers_to_input(Origin const& origin, std::string const& path, std::string const& name);

// The message for a file that is named in a Compose file but not on the command line.
std::string unread_file_message(std::string const& path);

}  // namespace odradek::importer
