// The file schemas.json in a --data directory, which keeps the built-in registry's state.
#pragma once

#include <cstdint>
#include <string>

#include "model/cluster/cluster.h"

namespace odradek::cli {

class SavedSchemas {
public:
    SavedSchemas() = default;  // It restores and saves nothing.
    // Throws a UserError (74) if the file is damaged.
    explicit SavedSchemas(std::string const& directory);

    std::string const& restored() const { return restored_; }  // Empty without a file.
    void follow(kafka::Cluster const& cluster);
    // Replaces the file if the registry has changed. Throws a UserError (74).
    void save();

private:
    std::string path_;
    std::string restored_;
    kafka::wire::SchemaRegistry const* registry_{nullptr};
    std::uint64_t saved_changes_{0};
};

// Returns the text of a file that SchemaRegistry::to_json() wrote. Throws a UserError (74).
std::string read_saved_schemas(std::string const& path);

}  // namespace odradek::cli
