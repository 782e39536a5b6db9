#include "tools/cli/runner/campaign/guided/finding_files.h"

#include <cctype>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/reader.h"
#include "sim/trace/one_line.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/runner/loading/scenario_name.h"

namespace odradek::cli {

namespace {

namespace fs = std::filesystem;

// Reuses an identical file. Otherwise, takes the first free name.
std::string save_new_file(fs::path const& folder, std::string const& name, std::string const& text)
{
    std::error_code error;
    fs::create_directories(folder, error);
    if (error)
        throw io_error(folder.string(), "cannot be created: " + error.message());
    for (int copy = 1;; ++copy) {
        std::string path =
            (folder / name).string() + (copy == 1 ? ".json" : fmt::format("-{}.json", copy));
        if (std::FILE* const reserved = std::fopen(path.c_str(), "wx")) {
            std::fclose(reserved);
            write_file(path, text);
            return path;
        }
        if (errno != EEXIST)
            throw io_error(path, fmt::format("cannot be written: {}", std::strerror(errno)));
        if (fs::is_regular_file(path, error) && read_file(path) == text)
            return path;
    }
}

}  // namespace

std::string finding_name(kafka::Scenario const& searched, std::uint64_t seed, std::uint64_t run)
{
    constexpr std::size_t max_length = 100;
    std::string const title = (searched.name + "-" + searched.variant).substr(0, max_length);
    return fmt::format("{}-seed{}-run{}", scenario_name_from(title), seed, run);
}

std::shared_ptr<kafka::Scenario const> read_finding(std::string const& text)
{
    kafka::ReadOptions options;
    options.lenient_config = true;  // The configuration was accepted in the searched scenario.
    kafka::ReadResult read = kafka::read_scenario(text, "finding", options);
    if (read.has_errors())
        throw std::runtime_error("the scenario of a failed run is invalid: " +
                                 kafka::render(read.diagnostics));
    return std::make_shared<kafka::Scenario const>(std::move(read.variants.front()));
}

void save_findings(Campaign const& campaign, RunsDone& done, std::string const& out)
{
    fs::path const folder = out.empty() ? default_findings_folder : fs::path(out) / "findings";
    try {
        for (auto& [run, record] : done.records) {
            if (!record.search)
                continue;
            SearchDetails details = *record.search;
            for (SearchFinding& finding : details.findings)
                finding.file = save_new_file(
                    folder, finding_name(campaign.scenario_of(run), record.seed, finding.run),
                    finding.scenario);
            set_search_details(record, std::move(details));
        }
    } catch (UserError const& error) {
        fmt::print(stderr, "odradek: {}: {}; to save the findings, choose a folder with --out\n",
                   sim::one_line(error.file), error.message);
    }
}

std::string finding_key(std::string const& name, std::string const& error)
{
    // Times and IDs vary between the occurrences of one internal error.
    std::string message = error.substr(0, error.find('\n'));
    std::erase_if(message, [](char c) { return c >= '0' && c <= '9'; });
    return message.empty() ? name : name + ": " + message;
}

}  // namespace odradek::cli
