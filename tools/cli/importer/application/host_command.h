// Turns the command of a container into one that runs on the host. It runs and builds nothing.
#pragma once

#include "tools/cli/importer/application/container_files.h"

namespace odradek::importer {

struct HostCommand {
    std::filesystem::path directory;
    Words words;
    Environment variables;
    std::string missing;  // The step that the user must take before it can run, if any.
};

// Searches the virtual environments, node_modules and bin of `directory`, of `root` and of the
// working directory. The result is relative to `directory`, or else a name for PATH.
std::string find_project_tool(std::string const& name, std::filesystem::path const& directory,
                              std::filesystem::path const& root);

// Lets a shell script find those tools too. Any other command is unchanged.
Words with_project_path(Words words, std::filesystem::path const& directory,
                        std::filesystem::path const& root);

// Paths in the result are relative to its directory.
HostCommand host_command(ContainerFiles const& files, Origin const& origin);

// The first of the folders that has the most of the command's files and Python modules.
std::filesystem::path command_directory(Words const& command,
                                        std::vector<std::filesystem::path> const& folders);

}  // namespace odradek::importer
