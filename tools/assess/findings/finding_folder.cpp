#include "tools/assess/findings/finding_folder.h"

#include <fmt/format.h>

#include "model/scenario/concise.h"
#include "model/scenario/reader.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/scenario_name.h"

namespace odradek::cli {

FindingFolder::FindingFolder(std::string const& folder, std::string const& scenario)
    : folder_(folder), scenario_(scenario)
{
    if (folder.empty())
        throw usage_error("--out: the folder name is empty", "use . for the current folder");
}

std::string FindingFolder::file_name(std::string const& suffix) const
{
    constexpr std::size_t max_name_length = 200;  // A file's name can have 255 bytes.
    return scenario_.substr(0, max_name_length) + "-" + suffix;
}

void FindingFolder::check(std::string const& name) const
{
    bool const is_new = std::filesystem::create_directories(folder_);
    check_output(folder_ / name);
    if (is_new)
        std::filesystem::remove(folder_);
}

std::string FindingFolder::write(std::string const& name, std::string const& text) const
{
    std::filesystem::create_directories(folder_);
    return write_output(folder_ / name, text);
}

std::string FindingFolder::save(kafka::Scenario scenario, std::string const& suffix, Form form,
                                std::vector<std::string> const& notes)
{
    constexpr std::size_t max_concise_bytes = 30'000;  // concise_json() takes quadratic time.
    std::string const stem = scenario_name_from(file_name(suffix));
    scenario.name = stem;
    for (int number = 2; !saved_.insert(scenario.name).second; ++number)
        scenario.name = fmt::format("{}-{}", stem, number);
    std::string const text = kafka::resolved_json(scenario);
    bool const is_concise = form == Form::concise && text.size() <= max_concise_bytes;
    return write(scenario.name + ".json", is_concise ? kafka::concise_json(scenario, notes) : text);
}

std::string repeat_command(std::string const& file, std::string const& options)
{
    return "odradek run " + shell_word(file) + options;
}

}  // namespace odradek::cli
