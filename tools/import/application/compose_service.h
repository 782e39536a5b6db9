// One service of a Compose project, combined with its Dockerfile.
#pragma once

#include "tools/import/application/compose_files.h"
#include "tools/import/application/image_layout.h"
#include "tools/import/application/scenario_draft.h"
#include "tools/import/yaml/field_reader.h"

namespace odradek::importer {

struct ComposeMount {
    enum class Kind : std::uint8_t { volume, empty_volume, bind, read_only_bind };

    bool is_bind() const { return kind == Kind::bind || kind == Kind::read_only_bind; }

    Kind kind{};
    std::string source{};  // A path from the build context, or the volume's name if it has one.
    Origin origin{};       // Has no file for a mount that `volumes` does not list.
};

class ComposeService {
public:
    ComposeService(YamlNode const& service, ComposeFiles const& files);

    std::string text(YamlNode const& value) const { return project.text(value); }
    // Has the command and variables of the service, in which the values of .env are deferred.
    ImageStage const& container() const { return stages.back(); }
    ImageLayout layout() const;
    VariableValue variable(std::string_view name) const;  // Unknown for a secret.
    // The value of the first of these variables that is set, unless it is a secret.
    std::string setting(std::initializer_list<char const*> names, std::string fallback) const;
    Words host_names() const;                              // Its own name comes first.
    std::map<std::uint16_t, std::uint16_t> ports() const;  // The container's port by the host's.
    std::map<std::uint16_t, std::uint16_t> ports(YamlNode const& item) const;  // Of one entry.

    YamlNode const& node;
    ComposeFiles const& project;
    std::vector<ImageStage> stages{1};
    std::filesystem::path context;
    Environment own_binaries;                    // See lay_out_image().
    std::map<std::string, ComposeMount> mounts;  // By target.
    Words env_files;
    Environment file_variables;
    Settings environment;  // All of the container's variables with their real values, by name.
    std::string image;     // Without registry and tag. With a Dockerfile, it is the base image.
    std::string missing;   // The user's next step, if a file is absent.
    std::string missing_dockerfile;  // The same, if it is this file.
    std::string missing_env_file;
    std::set<std::string> unset_variables;
    Words remarks;

private:
    Words command_words(YamlNode const& command);
    std::map<std::string, std::optional<std::string>> assignments(YamlNode const& map);
    std::string resolved(std::string const& text) const;
    void read_dockerfile();
    void read_health_check();
    void read_mount(YamlNode const& item);
    void read_mounts();
    void read_variables();
    std::map<std::string, Origin> read_env_file(YamlNode const& item, Environment const& visible,
                                                UnsetReferences& unset);

    Words excluded_;
};

// These add the service to the draft. The user's own command may be empty.
void add_compose_database(ComposeService const& service, ServiceKind const& kind,
                          ScenarioDraft& draft);
void add_compose_program(ComposeService const& service, Words const& own_command,
                         ScenarioDraft& draft);

}  // namespace odradek::importer
