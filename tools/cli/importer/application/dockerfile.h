// Reads the parts of a Dockerfile that show how its program starts, and where its files come from.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/importer/application/dotenv.h"
#include "tools/cli/importer/application/shell_words.h"

namespace odradek::importer {

struct ImageCopy {
    std::optional<std::size_t> stage;  // The source stage, or empty for the build context.
    std::filesystem::path source;      // May have wildcards.
    std::filesystem::path target;      // Absolute.
};

// A build stage, including the contents of the stage that it is built on.
struct ImageStage {
    std::string name;
    std::string base_image;
    std::filesystem::path directory{"/"};
    Environment variables;
    std::vector<ImageCopy> copies;
    std::vector<std::string> build_commands;
    Words entrypoint;  // The shell form of these two becomes `sh -c TEXT`.
    Words command;
    std::string health_check;
};

// The stages up to `target`, or all if that is empty. There is at least one.
std::vector<ImageStage> parse_dockerfile(InputFile const& file, std::string const& target,
                                         Environment const& build_arguments);

// The path without "." parts and a final slash.
std::filesystem::path normal_path(std::filesystem::path const& path);

}  // namespace odradek::importer
