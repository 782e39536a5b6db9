// The built-in registry's state in a --data directory: a snapshot in schemas.json, and a line in
// schemas.log for each later change.
#pragma once

#include <cstdint>
#include <string>

#include "model/cluster/cluster.h"

namespace odradek::cli {

class SavedSchemas {
public:
    SavedSchemas() = default;  // It restores and saves nothing.
    // Throws a UserError (74) if a file is damaged or missing.
    explicit SavedSchemas(std::string const& directory);

    std::string const& restored() const { return restored_; }  // Empty without a file.
    void follow(kafka::Cluster const& cluster);
    // Makes the registry's changes durable. Throws a UserError (74).
    void save();

private:
    void write_snapshot();

    std::string path_;
    std::string log_path_;
    std::size_t free_log_bytes_{0};  // A longer line causes a new snapshot.
    std::string restored_;
    kafka::serving::SchemaRegistry const* registry_{nullptr};
    std::uint64_t saved_changes_{0};
};

// Returns the text of a file that SchemaRegistry::to_json() wrote. Throws a UserError (74).
std::string read_saved_schemas(std::string const& path);

}  // namespace odradek::cli
