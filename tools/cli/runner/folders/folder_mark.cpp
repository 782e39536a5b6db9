#include "tools/cli/runner/folders/folder_mark.h"

#include <exception>
#include <filesystem>

#include "model/scenario/json.h"
#include "tools/cli/host/whole_file.h"

namespace odradek::cli {

bool is_run_folder(std::string const& folder)
{
    try {
        std::filesystem::path const file = std::filesystem::path(folder) / "run.json";
        std::string const text = read_state_file(file.string());
        kafka::Diagnostics ignored;
        auto const json = kafka::parse_json(text, ignored.add_text("", text), ignored);
        kafka::Member const* const schema = json ? json->member("schema") : nullptr;
        return schema != nullptr && schema->value.text == run_schema;
    } catch (std::exception const&) {
        return false;
    }
}

bool is_of_saved_run(std::string const& file)
{
    std::filesystem::path const path(file);
    return path.filename() == "scenario.json" && is_run_folder(path.parent_path().string());
}

}  // namespace odradek::cli
