#include "tools/cli/runner/campaign/scenario_files.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/campaign/guided/finding_files.h"
#include "tools/cli/runner/folders/folder_mark.h"
#include "tools/cli/runner/loading/gallery.h"
#include "tools/cli/runner/loading/load.h"

namespace odradek::cli {

namespace {

namespace fs = std::filesystem;

bool is_result_folder(fs::path const& path)
{
    std::error_code ignored;
    return is_run_folder(path.string()) || path.filename() == default_findings_folder ||
           (fs::exists(path / "sweep.json", ignored) && fs::exists(path / "runs.ndjson", ignored));
}

std::vector<std::string> scenarios_in_folder(std::string const& folder)
{
    if (is_run_folder(folder))
        throw usage_error(
            folder + " is a run folder, not a folder of scenarios",
            fmt::format("name its scenario.json, or use `odradek replay {}`", shell_word(folder)));
    std::vector<std::string> found;
    std::error_code error;
    for (fs::recursive_directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error))
        if (entry->path().extension() == ".json")
            found.push_back(entry->path().lexically_normal().string());
        else if (is_result_folder(entry->path()))
            entry.disable_recursion_pending();
    if (error)
        throw io_error(folder, "cannot be read: " + error.message());
    if (found.empty())
        throw usage_error(fmt::format("the folder {} contains no scenarios", folder),
                          "scenario files must end in .json");
    std::sort(found.begin(), found.end());
    return found;
}

bool file_has_programs(std::string const& file)
{
    ScenarioArguments arguments;
    arguments.lenient_config = true;
    kafka::ReadResult const read = load_for_validation(file, arguments);
    return !read.variants.empty() && read.variants.front().has_program_workload();
}

void add_folder(std::vector<std::string>& files, std::string const& folder, bool with_programs)
{
    for (std::string const& file : scenarios_in_folder(folder))
        if (with_programs || !file_has_programs(file))
            files.push_back(file);
        else
            fmt::print(stderr, "odradek: skipping {}, which needs `odradek test`\n",
                       sim::one_line(file));
}

// `argument` is a folder of the built-in examples: "chaos", "scenarios/chaos/" or "scenarios".
bool add_gallery_folder(std::vector<std::string>& files, std::string argument)
{
    while (argument.ends_with('/'))
        argument.pop_back();
    argument += '/';
    bool found = false;
    for (GalleryScenario const& scenario : gallery()) {
        std::string const path = path_of(scenario);
        if (!path.starts_with(argument) && !scenario.name.starts_with(argument))
            continue;
        files.push_back(path);
        found = true;
    }
    return found;
}

}  // namespace

std::vector<std::string> scenario_files(SweepArguments const& arguments)
{
    std::vector<std::string> files;
    std::error_code error;
    for (std::string const& argument : arguments.files) {
        if (fs::is_directory(argument, error))
            add_folder(files, argument, arguments.with_programs);
        else if (fs::exists(argument, error) || find_in_gallery(argument) != nullptr ||
                 !add_gallery_folder(files, argument))
            files.push_back(argument);  // A missing file is reported when it is read.
    }
    if (files.empty())
        throw usage_error("all of the scenarios have programs",
                          "use `odradek test FILE -- COMMAND`");
    return files;
}

}  // namespace odradek::cli
