// `odradek examples`: the scenarios that the program carries along.
#include <algorithm>
#include <cstdio>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/config/values.h"
#include "model/scenario/reader.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/gallery.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct ExamplesArguments : OutputArguments {
    std::string action;
    std::vector<std::string> names;
    std::string out;
};

using Json = nlohmann::ordered_json;

struct Example {
    std::string name;
    std::string description;
    std::vector<std::string> tags;
};

std::vector<Example> all_examples()
{
    std::vector<Example> all;
    for (GalleryScenario const& scenario : gallery()) {
        kafka::ReadResult const read =
            read_text({path_of(scenario), std::string{scenario.text}}, {});
        Example example{std::string{scenario.name}, {}, {}};
        if (!read.has_errors()) {
            example.description = read.variants.front().description;
            example.tags = read.variants.front().tags;
        }
        all.push_back(std::move(example));
    }
    return all;
}

struct StartingPoint {
    char const* name;
    char const* summary;
};

constexpr StartingPoint starting_points[] = {
    {"first-run", "A loss of acknowledged records, beside its fix."},
    {"first-failure", "An unclean election loses acknowledged records."},
    {"leader-crash", "A leader fails over without losing records."},
    {"acks-1-loses-data", "acks=1 loses records that acks=all keeps."},
    {"min-insync-refuses-writes", "A leader rejects writes when the ISR is too small."},
    {"rolling-restart", "Controllers and brokers restart one at a time."},
    {"controller-failover", "The active KRaft controller crashes."},
    {"eager-or-cooperative", "A group rebalances under different assignors."},
    {"pipeline", "A transactional pipeline survives failures."},
    {"disk-full", "A broker runs out of disk space and recovers."},
    {"producer-perf-test", "A producer measures throughput and latency."},
    {"three-brokers", "Random faults hit a small cluster."},
    {"to-kraft", "A live cluster migrates from ZooKeeper to KRaft."},
};

ExitCode list_starting_points()
{
    fmt::print("Start with one of these scenarios:\n");
    for (StartingPoint const& example : starting_points)
        fmt::print("  {:<27}{}\n", example.name, example.summary);
    fmt::print("\nRun one with `odradek run NAME`.\n"
               "Copy one to edit with `odradek examples copy NAME`.\n"
               "Search by symptom with `odradek examples list duplicates`.\n"
               "List all {} with `odradek examples list`.\n",
               gallery().size());
    return ExitCode::held;
}

// A plural also finds its singular.
bool has_search_word(std::string const& text, std::string word)
{
    if (word.size() > 4 && word.ends_with('s'))
        word.pop_back();
    return kafka::lower(text).find(kafka::lower(word)) != std::string::npos;
}

// The examples that have all words. Those that are tagged with them come first.
std::vector<Example> examples_with(std::vector<std::string> const& words)
{
    std::vector<Example> found = all_examples();
    auto const has_words = [&](std::string const& text) {
        return std::ranges::all_of(
            words, [&](std::string const& word) { return has_search_word(text, word); });
    };
    auto const tags_of = [](Example const& example) {
        return fmt::format("{}", fmt::join(example.tags, " "));
    };
    std::erase_if(found, [&](Example const& example) {
        return !has_words(example.name + " " + example.description + " " + tags_of(example));
    });
    std::ranges::stable_partition(found,
                                  [&](auto const& entry) { return has_words(tags_of(entry)); });
    if (found.empty())
        throw usage_error(fmt::format("no example mentions \"{}\"", fmt::join(words, " ")),
                          "try one word, such as duplicates, lag, loss or rebalances");
    return found;
}

ExitCode list_examples(ExamplesArguments const& arguments)
{
    Format const format = read_format(arguments.format);
    Json json{{"schema", "odradek/examples/1"}, {"examples", Json::array()}};
    std::string text = format == Format::tsv ? "name\tdescription\n" : "";
    for (Example const& example : examples_with(arguments.names)) {
        if (format == Format::json)
            json["examples"].push_back({{"name", example.name},
                                        {"description", example.description},
                                        {"tags", example.tags}});
        else if (format == Format::tsv)
            text += fmt::format("{}\t{}\n", example.name, example.description);
        else
            text += example.name + "\n" + paragraph("    ", 4, example.description);
    }
    fmt::print("{}", format == Format::json ? dump(json) : text);
    return ExitCode::held;
}

ExitCode copy(ExamplesArguments const& arguments, GalleryScenario const& scenario)
{
    std::filesystem::path const folder = arguments.out.empty() ? "." : arguments.out;
    std::string const name{scenario.name.substr(scenario.name.rfind('/') + 1)};
    std::filesystem::path const path = folder / (name + ".json");
    std::error_code error;
    if (std::filesystem::exists(path, error))
        throw io_error(path.string(), "already exists");
    std::filesystem::create_directories(folder, error);
    write_file(path.string(), std::string{scenario.text});
    fmt::print("{}\n", path.string());
    return ExitCode::held;
}

}  // namespace

static ExitCode examples(ExamplesArguments const& arguments)
{
    if (arguments.action.empty() && read_format(arguments.format) == Format::text)
        return list_starting_points();
    std::string_view const action =
        arguments.action.empty() ? "list"
                                 : choose("examples", arguments.action, {"list", "show", "copy"});
    if (action == "list")
        return list_examples(arguments);
    if (arguments.names.size() != 1)
        throw usage_error(fmt::format("examples {} takes one name", action),
                          "`odradek examples list` lists all examples");
    GalleryScenario const& scenario = need_in_gallery(arguments.names.front());
    if (action == "copy")
        return copy(arguments, scenario);
    fmt::print("{}", scenario.text);
    return ExitCode::held;
}

static void examples_options(Options& options, ExamplesArguments& a)
{
    options.value("ACTION", a.action, "list|show|copy",
                  "List all examples, print one, or copy one to a file. Omit the action to see a "
                  "dozen starting points.");
    options.value("NAME", a.names, "NAME",
                  "Name of an example, such as leader-crash. For list: words to search for.");
    options.value("--out", a.out, "DIR",
                  "Copy the example into this folder (default: the current one).");
    options.value("--format", a.format, "text|json|tsv",
                  "Set the output format of the list (default: text).");
}

Subcommand examples_verb()
{
    return {examples_options, examples,
            "Examples:\n"
            "  odradek examples\n"
            "  odradek examples list duplicates\n"
            "  odradek examples copy leader-crash\n"
            "  odradek run leader-crash --story\n"};
}

}  // namespace odradek::cli
