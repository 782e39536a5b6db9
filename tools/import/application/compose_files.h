// Loads and merges the files of a Compose project, with its override file and the projects that it
// includes.
#pragma once

#include <filesystem>

#include "tools/import/facts.h"
#include "tools/import/input/env_reader.h"
#include "tools/import/yaml/yaml_node.h"

namespace odradek::importer {

// The context in which the paths and variables of a file are resolved.
struct ComposeScope {
    std::filesystem::path directory;
    Environment variables;
    Words included_env_files{};  // The sources of variables beyond the main .env. Later ones win.
    UnsetReferences unset{};
};

// The options of `docker compose` that select a project.
struct ComposeOptions {
    Words files;
    Words profiles{};         // Empty: those of COMPOSE_PROFILES.
    Words env_files{};        // Empty: the .env beside the first file.
    Environment variables{};  // They take the place of the shell's.
};

class ComposeFiles {
public:
    ComposeFiles(ComposeOptions const& options, Facts& facts);

    ComposeScope const& scope(YamlNode const& node) const;
    // Expands a value. The variables of the project are deferred (see deferred_variables.h).
    std::string deferred_text(YamlNode const& value, std::set<std::string>* unset = nullptr) const;
    // Expands a name, path or number. Only secrets are deferred.
    std::string text(YamlNode const& value) const;
    std::string without_deferred(std::string const& text, YamlNode const& place) const;
    std::filesystem::path host_path(YamlNode const& place, std::string const& path) const;

    // A copy that defers no variable, for results that are neither saved nor printed.
    ComposeFiles with_real_values() const;

    ComposeScope main;
    Words dotenv_files;
    YamlNode services;        // The active ones, merged. Their variables are not expanded.
    Words inactive_services;  // Their profiles are not selected.
    std::map<std::string, YamlNode> definitions;  // The sections `configs` and `secrets`.

private:
    enum class Use : std::uint8_t { merged, extended };

    void load(std::string const& file, ComposeScope const& context, Use use);
    void include(YamlNode const& item);
    void merge();
    Words paths(YamlNode const& one_or_list) const;

    Facts& facts_;
    std::vector<YamlNode> documents_;
    ReadOptions options_;
    bool defers_variables_{true};
    std::string project_name_;
    std::map<std::string, ComposeScope> scopes_;  // By file.
    // The `name` and `include` of each file, until it is merged. `extends` may load it earlier.
    std::map<std::string, std::vector<YamlNode>> project_sections_;
};

}  // namespace odradek::importer
