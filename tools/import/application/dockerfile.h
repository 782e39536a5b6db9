// Reads the parts of a Dockerfile that show how its program starts, and where its files come from.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/import/application/container_files.h"
#include "tools/import/facts.h"
#include "tools/import/input/env_reader.h"

namespace odradek::importer {

// A COPY, or a command of RUN whose effect on the files is known.
struct ImageStep {
    enum class Kind : std::uint8_t {
        copy,
        shell_copy,  // Unlike COPY, cp keeps the name of a folder that it puts into another.
        folder,
        binary,      // `command` compiles `target` in the directory `source`.
        node_build,  // A package manager installs or builds.
        virtual_environment,
        unpack,  // The jar `source` is extracted.
    };

    Kind kind{};
    std::filesystem::path source{};      // May have wildcards.
    std::filesystem::path target{};      // Absolute. A final slash marks a folder.
    std::optional<std::size_t> stage{};  // The source stage, or empty for the build context.
    std::string command{};               // Without its output, which belongs at `output_position`.
    std::size_t output_position{0};
};

// A build stage. Except for its steps, it includes the stage that it is built on.
struct ImageStage {
    std::string name;
    std::string base_image;
    std::optional<std::size_t> base_stage;
    std::filesystem::path directory{"/"};
    Environment variables;
    Environment arguments;
    std::set<std::string> unset_variables;  // ENV refers to them, and the base image may set them.
    std::vector<ImageStep> steps;
    Words volumes;
    Words build_commands;
    Words skipped;      // The places of instructions that download or edit files.
    Words unsupported;  // The places of copies that cannot be followed.
    Words shell{"sh", "-c"};
    Words entrypoint;  // The shell form of these two begins with `shell`.
    Words command;
    std::string health_check;
};

// The stages up to `target`, or all if that is empty. There is at least one.
std::vector<ImageStage> parse_dockerfile(InputFile const& file, std::string const& target,
                                         Environment const& build_arguments);

inline constexpr char const* default_image_path = "/usr/local/bin:/usr/bin:/bin";

}  // namespace odradek::importer
