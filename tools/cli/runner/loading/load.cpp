#include "tools/cli/runner/loading/load.h"

#include <algorithm>
#include <cstdio>
#include <cstring>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/base/text/utf8.h"
#include "sim/trace/one_line.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/folders/folder_mark.h"
#include "tools/cli/runner/loading/gallery.h"

namespace odradek::cli {

namespace {

// "scenarios/chaos/../base.json" as "scenarios/base.json".
std::string without_dots(std::string const& path)
{
    std::vector<std::string> parts;
    for (std::size_t begin = 0; begin <= path.size();) {
        std::size_t const end = std::min(path.find('/', begin), path.size());
        std::string part = path.substr(begin, end - begin);
        if (part == ".." && !parts.empty())
            parts.pop_back();
        else if (part != ".")
            parts.push_back(std::move(part));
        begin = end + 1;
    }
    std::string text;
    for (std::string const& part : parts)
        text += (text.empty() ? "" : "/") + part;
    return text;
}

}  // namespace

ScenarioText find_scenario(std::string const& file)
{
    if (file == "-")
        return {"<stdin>", kafka::decode_text(read_stdin())};
    if (is_of_saved_run(file + "/scenario.json"))
        throw UserError{ExitCode::io, file, "is a run folder, not a scenario file",
                        fmt::format("use `odradek replay {}` to repeat the run", shell_word(file))};
    try {
        return {file, read_text_file(file)};
    } catch (UserError const& error) {
        GalleryScenario const* const found = find_in_gallery(file);
        if (found != nullptr && error.code == ExitCode::io)
            return {path_of(*found), std::string{found->text}};
        throw;
    }
}

// Makes the paths absolute, so that a saved copy finds the files too.
static void locate_tls_files(kafka::Scenario& scenario, std::string const& scenario_file)
{
    std::vector<std::string*> paths;
    if (auto& tls = scenario.security.tls)
        paths = {&tls->certificate, &tls->key, &tls->ca};
    for (kafka::Workload& workload : scenario.workloads)
        if (auto* const client = std::get_if<kafka::ExternalWorkload>(&workload.is))
            if (auto& tls = client->listener.tls)
                paths.insert(paths.end(), {&tls->certificate, &tls->ca});
    std::error_code ignored;
    for (std::string* const path : paths)
        if (auto const beside = std::filesystem::path(scenario_file).parent_path() / *path;
            !path->empty())
            *path = std::filesystem::absolute(exists(beside, ignored) ? beside.string() : *path);
}

std::optional<std::string> read_named_file(std::string const& path)
{
    try {
        return read_text_file(path);
    } catch (UserError const& error) {
        if (error.code != ExitCode::io)
            throw;
        // The reader says so at the place that names the file.
        GalleryScenario const* found = find_in_gallery(without_dots(path));
        if (found == nullptr)  // An example's name must not depend on the current folder.
            found = find_in_gallery(std::filesystem::path{path}.filename().string());
        return found == nullptr ? std::nullopt : std::optional{std::string{found->text}};
    }
}

kafka::ReadResult read_text(ScenarioText const& scenario, kafka::ReadOptions options)
{
    options.read_file = read_named_file;
    kafka::ReadResult read = kafka::read_scenario(scenario.text, scenario.name, options);
    for (kafka::Scenario& variant : read.variants)
        locate_tls_files(variant, scenario.name);
    return read;
}

static bool needs_external_clients(kafka::ReadResult const& read)
{
    return std::any_of(read.variants.begin(), read.variants.end(),
                       [](kafka::Scenario const& one) { return one.has_external_workload(); });
}

static bool needs_programs(kafka::ReadResult const& read)
{
    return !read.variants.empty() && read.variants.front().has_program_workload();
}

kafka::ReadResult refuse_external_workloads(kafka::ReadResult read, std::string const& file)
{
    if (!needs_external_clients(read))
        return read;
    bool const has_programs = needs_programs(read);
    read.variants.clear();
    read.diagnostics = {
        {.file = file,
         .pointer = "/workloads",
         .message = has_programs ? "this command does not start programs"
                                 : "an external workload needs real clients",
         .suggestion = has_programs
                           ? fmt::format("use `odradek test {} -- COMMAND`", shell_word(file))
                           : fmt::format("use `odradek serve {}`", shell_word(file))}};
    return read;
}

static kafka::ReadOptions load_options(std::string const& file, ScenarioArguments const& arguments)
{
    kafka::ReadOptions options;
    options.of_saved_run = is_of_saved_run(file);
    options.set = arguments.set;
    options.exhibit = arguments.exhibit;
    options.with_fix = arguments.with_fix;
    options.lenient_config = arguments.lenient_config || options.of_saved_run;
    options.with_programs = arguments.with_programs;
    options.real_clients = arguments.virtual_time || options.of_saved_run;
    if (!arguments.instances.empty())
        options.instances = read_count("--instances", arguments.instances);
    return options;
}

// Makes the paths relative to the working directory, so that a saved copy finds the files too.
static void locate_program_files(kafka::ReadResult& read, std::string const& file)
{
    std::error_code ignored;
    auto const locate = [&](std::string& path, std::string const& declaring_file) {
        auto const folder = std::filesystem::path(declaring_file).parent_path();
        std::string const name = path.ends_with(":raw") ? path.substr(0, path.rfind(':')) : path;
        if (!path.empty() && exists(folder / name, ignored))
            path = (folder / path).string();
    };
    for (kafka::Scenario& scenario : read.variants) {
        for (std::string& path : scenario.application.env_files)
            locate(path, file);
        for (kafka::Workload& workload : scenario.workloads) {
            auto* const process = std::get_if<kafka::ExternalWorkload>(&workload.is);
            if (process == nullptr)
                continue;
            locate(process->directory, workload.source.file);
            for (std::string& path : process->env_files)
                locate(path, workload.source.file);
            for (std::string& path : process->project_env_files)
                locate(path, workload.source.file);
            if (!process->service)
                continue;
            locate(process->service->files, workload.source.file);
            if (process->image)
                locate(process->image->context, workload.source.file);
            for (std::string& path : process->service->schema)
                locate(path, workload.source.file);
        }
    }
}

kafka::ReadResult load(std::string const& file, ScenarioArguments const& arguments)
{
    kafka::ReadOptions const options = load_options(file, arguments);
    kafka::ReadResult read = read_text(find_scenario(file), options);
    if (!options.of_saved_run)
        locate_program_files(read, file);
    if (options.of_saved_run || options.with_programs)
        return read;
    return refuse_external_workloads(std::move(read), file);
}

kafka::ReadResult load_for_validation(std::string const& file, ScenarioArguments const& arguments)
{
    ScenarioText const text = find_scenario(file);
    kafka::ReadOptions options = load_options(file, arguments);
    kafka::ReadResult read = read_text(text, options);
    options.served = needs_external_clients(read) && !needs_programs(read);
    return options.served ? read_text(text, options) : std::move(read);
}

void tell_version(std::string const& file, kafka::ReadResult const& read,
                  ScenarioArguments const& arguments)
{
    if (!read.names_kafka && !arguments.quiet)
        fmt::print(stderr,
                   "odradek: {} does not set \"run\": {{ \"kafka\": ... }}, so Kafka {} is "
                   "simulated; the latest version is \"{}\"\n",
                   sim::one_line(file), to_string(kafka::default_version),
                   to_string(kafka::simulated_versions().back()));
}

}  // namespace odradek::cli
