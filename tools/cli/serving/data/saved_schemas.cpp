#include "tools/cli/serving/data/saved_schemas.h"

#include <cerrno>
#include <filesystem>

#include "model/cluster/external/gateway.h"
#include "model/serving/schemas/schema_registry.h"
#include "sim/storage/posix_directory.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/runner/folders/folder.h"

namespace odradek::cli {

std::string read_saved_schemas(std::string const& path)
try {
    std::string text = read_file(path);
    kafka::wire::SchemaRegistry::from_json(text);
    return text;
} catch (kafka::wire::FormatError const& error) {
    throw UserError{ExitCode::io, path, std::string{"is damaged: "} + error.what(),
                    "restore the file from a copy"};
}

SavedSchemas::SavedSchemas(std::string const& directory)
    : path_(directory + "/" + recording_schemas_file)
{
    if (std::error_code ignored; std::filesystem::exists(path_, ignored))
        restored_ = read_saved_schemas(path_);
}

void SavedSchemas::follow(kafka::Cluster const& cluster)
{
    registry_ = cluster.gateway().schema_registry();
}

void SavedSchemas::save()
{
    if (registry_ == nullptr || registry_->changes() == saved_changes_)
        return;
    if (!sim::write_whole_file(path_, registry_->to_json()))
        throw io_error(path_, "cannot be written: " + sim::error_text(errno));
    saved_changes_ = registry_->changes();
}

}  // namespace odradek::cli
