// Traces a path in a container back to the host, through bind mounts and COPY instructions.
#pragma once

#include "tools/cli/importer/application/dockerfile.h"

namespace odradek::importer {

struct HostFile {
    std::filesystem::path path;
    // Set if the file is a build output outside the copied sources: its path in the build stage.
    // `path` is then a guess, such as the context's `bin/` folder.
    std::filesystem::path built_at{};
    bool is_named{false};  // A copy names the file itself, not just a folder that may contain it.
};

struct ContainerFiles {
    std::filesystem::path context;
    std::vector<ImageStage> stages{1};  // The container runs the last one.
    std::vector<ImageCopy> mounts{};    // Bind mounts.

    ImageStage const& image() const { return stages.back(); }
    // The host's file for a container path: an existing file if possible, or else the place where a
    // build would leave it. Empty if it belongs to the base image. A relative path starts in the
    // container's working directory.
    std::optional<HostFile> find(std::filesystem::path const& path) const;
    // The existing files directly in a folder, ordered by their names in the container.
    std::vector<std::string> list(std::filesystem::path const& folder) const;
};

// These are false for a path that cannot be examined.
bool is_present(std::filesystem::path const& path);
bool is_folder(std::filesystem::path const& path);
std::vector<std::filesystem::path> matching_files(std::filesystem::path const& pattern);  // Sorted.

}  // namespace odradek::importer
