// `odradek storage verify DIR`: checks the files that a run has left. Without DIR, it tests a
// storage backend (plugin_verification.h).
#include <filesystem>
#include <string>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/storage/loaded_store.h"
#include "sim/storage/plugin_manifest.h"
#include "sim/storage/posix_verify.h"
#include "tools/cli/commands/storage/plugin_verification.h"
#include "tools/cli/commands/storage/verdict_output.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/folders/data_storage.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct StorageArguments : OutputArguments {
    std::string action;
    std::vector<std::string> names;
    std::string backend;
    std::string seeds;
    std::string data;
    bool no_fsync{false};
};

using Json = nlohmann::ordered_json;
using sim::DataReport;

std::string fact(DataReport const& report, std::string_view name)
{
    for (auto const& [known, value] : report.facts)
        if (known == name)
            return value;
    return {};
}

Json json_of(std::vector<DataReport::Remark> const& remarks)
{
    Json list = Json::array();
    for (DataReport::Remark const& remark : remarks)
        list.push_back({{"file", remark.path}, {"what", remark.what}});
    return list;
}

Json json_of(std::string const& directory, DataReport const& report, bool every_file)
{
    Json json;
    json["schema"] = "odradek/storage/1";
    json["directory"] = directory;
    for (auto const& [name, value] : report.facts)
        json["run"][name] = value;
    json["good"] = report.good();
    json["closed"] = report.closed;
    bool const has_journal = fact(report, "backend") == "posix";
    json["steps"] = has_journal ? Json(report.steps) : Json();
    json["nowNs"] = report.now.ns;
    json["journalEntries"] = has_journal ? Json(report.entries) : Json();
    json["files"] = report.files;
    json["bytes"] = report.bytes;
    json["partial"] = json_of(report.partial);
    json["damaged"] = json_of(report.damaged);
    if (every_file)
        json["paths"] = report.paths;
    return json;
}

void print_remarks(std::string_view title, std::vector<DataReport::Remark> const& remarks)
{
    if (remarks.empty())
        return;
    fmt::print("  {}\n", title);
    for (DataReport::Remark const& remark : remarks)
        fmt::print("    {}: {}\n", remark.path, remark.what);
}

void print_text(std::string const& directory, DataReport const& report, bool every_file)
{
    std::string const variant = fact(report, "variant");
    fmt::print("{}: {}{}{}, seed {}, written by build {}\n", directory, fact(report, "scenario"),
               variant.empty() ? "" : ", ", variant, fact(report, "seed"), fact(report, "build"));
    if (fact(report, "backend") != "posix")
        fmt::print("  the checksums are those of the run at {}\n", sim::to_string(report.now));
    else if (report.closed)
        fmt::print("  the run ended cleanly at {}, after {} steps\n", sim::to_string(report.now),
                   report.steps);
    else if (report.steps == 0)
        fmt::print("  the run did not end cleanly, and no step was written completely\n");
    else
        fmt::print("  the run did not end cleanly; the files are complete up to step {}, at {}\n",
                   report.steps, sim::to_string(report.now));
    fmt::print("  {} files, {} bytes\n", report.files, report.bytes);
    if (every_file)
        for (std::string const& path : report.paths)
            fmt::print("    {}\n", path);
    print_remarks("partial writes of the next step:", report.partial);
    print_remarks("damaged:", report.damaged);
    fmt::print("{}\n", report.good() ? "GOOD" : "DAMAGED");
}

DataReport verify_directory(std::string const& path, odradek_backend const* plugin)
{
    sim::DataDirectory const directory = sim::DataDirectory::open(path);
    std::string const writer = directory.fact("backend");
    if (writer == "posix") {
        if (plugin != nullptr)
            throw usage_error(path + " was written by the posix backend", "remove --backend");
        return sim::verify_data(directory);
    }
    // A directory can come from anywhere, so it must not choose the code that is loaded.
    if (plugin == nullptr)
        throw UserError{ExitCode::io, path, "was written by a plugin, which --backend must name",
                        fmt::format("use `odradek storage verify {} --backend {}`",
                                    shell_word(path), shell_word(writer))};
    if (!sim::can_reopen(*plugin))
        throw UserError{ExitCode::inconclusive, path,
                        fmt::format("cannot be verified by the backend {}", plugin->name),
                        "add reopen and list to the plugin; see backend_plugin.h"};
    if (!std::filesystem::exists(path + "/" + sim::data_manifest))
        throw UserError{ExitCode::inconclusive, path,
                        fmt::format("cannot be verified, because it has no {}", sim::data_manifest),
                        "a run writes that file when it ends cleanly; repeat the run"};
    return sim::verify_plugin_data(directory, *plugin);
}

ExitCode test_backend(StorageArguments const& arguments, bool json)
{
    if (arguments.backend != "posix" && !is_plugin_backend(arguments.backend))
        throw usage_error(fmt::format("--backend: \"{}\" cannot be tested", arguments.backend),
                          "use plugin:PATH/TO/LIB.so or posix");
    if (std::error_code error; std::filesystem::exists(arguments.data, error) &&
                               !(std::filesystem::is_directory(arguments.data, error) &&
                                 std::filesystem::is_empty(arguments.data, error)))
        throw UserError{ExitCode::io, arguments.data, "is not an empty directory",
                        "specify a new or empty directory"};
    if (!arguments.data.empty())
        std::filesystem::create_directories(arguments.data);
    PluginVerdict const verdict = verify_plugin(
        {arguments.backend, read_seeds(arguments.seeds.empty() ? "100" : arguments.seeds),
         !arguments.no_fsync, arguments.data, !json});
    fmt::print("{}", json ? plugin_verdict_json(verdict)
                          : plugin_verdict_text(verdict, arguments.verbose));
    return verdict.code();
}

}  // namespace

static ExitCode storage(StorageArguments const& arguments)
{
    if (arguments.action.empty())
        throw usage_error("storage needs an action", "use `odradek storage verify DIR`");
    choose("ACTION", arguments.action, {"verify"});
    if (arguments.names.size() > 1 || (arguments.names.empty() && arguments.backend.empty()))
        throw usage_error("storage verify takes one directory, or a plugin",
                          "pass the --data directory of a run, or --backend plugin:LIB");
    bool const json = is_json(arguments.format);
    if (arguments.names.empty())
        return test_backend(arguments, json);
    if (!arguments.seeds.empty() || !arguments.data.empty() || arguments.no_fsync)
        throw usage_error("--seeds, --data and --no-fsync cannot be used with a directory",
                          "omit the directory to test the backend itself");
    if (!arguments.backend.empty() && !is_plugin_backend(arguments.backend))
        throw usage_error(fmt::format("--backend: \"{}\" is not a plugin", arguments.backend),
                          "use plugin:PATH/TO/LIB.so; a posix directory needs no --backend");
    odradek_backend const* const plugin =
        arguments.backend.empty() ? nullptr : &load_plugin_backend(arguments.backend);
    std::string const& path = arguments.names.front();
    DataReport const report = verify_directory(path, plugin);
    if (json)
        fmt::print("{}", dump(json_of(path, report, arguments.verbose)));
    else
        print_text(path, report, arguments.verbose);
    return report.good() ? ExitCode::held : ExitCode::violated;
}

static void storage_options(Options& options, StorageArguments& a)
{
    options.value("ACTION", a.action, "verify",
                  "Check every file in DIR against the checksums that its run recorded. Without "
                  "DIR, test every function of a backend, and its durability under "
                  "kills, power losses and disk errors.");
    options.value("DIR", a.names, "DIR", "Directory that was passed to `odradek run --data`.");
    options.value("--backend", a.backend, "plugin:LIB|posix",
                  "Test this backend, or load this plugin to read DIR.");
    options.value("--seeds", a.seeds, "N|A..B|A,B,...",
                  "Test the backend with these seeds (default: 1..100).");
    options.value("--data", a.data, "DIR",
                  "Keep the store of a failed test in this new or empty directory, as it was "
                  "before it was reopened.");
    options.flag("--no-fsync", a.no_fsync, "Skip the power losses and failed syncs.");
    options.format(a);
    options.quiet(a, "hints");
    options.flag("-v,--verbose", a.verbose, "List every file, or every call of a failed seed.");
}

Subcommand storage_verb() { return {storage_options, storage}; }

}  // namespace odradek::cli
