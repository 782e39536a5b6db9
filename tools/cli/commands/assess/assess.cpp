// `odradek assess`: runs a fixed list of failures on a cluster, and shows which ones it survives.
#include <algorithm>
#include <cstdio>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/json.h"
#include "tools/assess/findings/result_output.h"
#include "tools/assess/findings/scenario_edits.h"
#include "tools/assess/output/output.h"
#include "tools/assess/plan/input_text.h"
#include "tools/assess/reference/reference_input.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/csv_line.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/campaign/github.h"
#include "tools/cli/runner/campaign/guided/finding_files.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/results/symptoms/symptoms.h"
#include "tools/import/import.h"

namespace odradek::cli::assess {

namespace {

struct AssessArguments : ScenarioArguments {
    ImportArguments inputs;
    std::string only;
    std::string symptom;
    std::vector<std::string> accepted;
    std::string reference;
    std::string base;
    std::string budget;
    std::string out{default_findings_folder};
    std::vector<std::string> reports;
    bool is_strict{false};
    bool skips_remedies{false};
    bool skips_scaling{false};
};

using Locator = std::function<std::string(std::string const&)>;

kafka::ReadOptions read_options_of(AssessArguments const& arguments)
{
    return {.set = arguments.set, .lenient_config = arguments.lenient_config};
}

// Finds the line of a setting, or of the object to which it must be added.
Locator locator_in(ScenarioText const& file)
{
    return [name = file.name, root = json_of(file)](std::string pointer) {
        for (; root && !pointer.empty(); pointer.erase(pointer.rfind('/')))
            if (kafka::Node const* const node = kafka::value_at(*root, pointer))
                return fmt::format("{}:{}", name, node->place.line);
        return std::string{};
    };
}

struct AssessedInput {
    ScenarioText text;
    Locator locate;
    bool is_imported{false};
    std::shared_ptr<importer::Sources const> sources{};
    std::vector<std::string> differences{};
};

AssessedInput read_assessed_input(AssessArguments const& arguments)
{
    bool const imports =
        arguments.inputs != ImportArguments{.command_line = arguments.inputs.command_line};
    if (arguments.files.size() > (imports ? 0 : 1))
        throw usage_error(fmt::format("unexpected argument \"{}\"", arguments.files.back()),
                          imports ? "pass either a scenario file, or the options of `odradek new`; "
                                    "--set changes a scenario"
                                  : "assess one scenario at a time");
    if (imports) {
        ImportedScenario imported = import_scenario(arguments.inputs, arguments);
        if (!arguments.quiet)
            fmt::print(stderr, "{}", imported.messages);
        ScenarioText const text{"the imported scenario", std::move(imported.text)};
        return {text, [](std::string const&) { return std::string{}; }, true, imported.sources,
                imported.differences};
    }
    if (arguments.files.empty())
        throw usage_error("assess needs a scenario file, --from or --bootstrap-server",
                          "try `odradek assess leader-crash`");
    ScenarioText text = find_scenario(arguments.files.front());
    return {text, locator_in(text)};
}

std::optional<kafka::Scenario> read_assessed_scenario(AssessedInput const& input,
                                                      AssessArguments const& arguments)
{
    kafka::ReadResult read = refuse_external_workloads(
        read_text(input.text, read_options_of(arguments)), input.text.name);
    if (!input.is_imported || read.has_errors())  // The import has printed its warnings.
        print_load_diagnostics(input.text.name, read, arguments);
    if (read.has_errors())
        return {};
    kafka::Scenario scenario =
        single_variant(std::move(read.variants), arguments.variant, "assess");
    if (auto const scripted =
            std::ranges::find_if(scenario.workloads, &kafka::Workload::is_scripted);
        scripted != scenario.workloads.end())
        throw usage_error(fmt::format("assess replaces the timeline, so the scripted client {} "
                                      "would make no calls",
                                      scripted->name),
                          "describe its traffic with a producer or consumer workload");
    return scenario;
}

// A broken guarantee can be accepted only by its cause, and a bound is changed in the file.
void check_accepted(std::string const& value)
{
    std::string const name = value.substr(0, value.find(':'));
    if (name == headroom_name) {
        if (value != name)
            choose("--accept headroom", value.substr(name.size() + 1), resource_names());
        return;
    }
    if (std::ranges::count(acceptable_harms, name) == 0 && kafka::find_cause_row(name) == nullptr &&
        kafka::find_switch(name) == nullptr)
        throw usage_error(
            fmt::format("--accept: \"{}\" is neither a cause nor a harm that can be accepted",
                        name),
            "copy the value from the result of -v, as in --accept failed-sends:checkout");
}

AssessOptions read_assess_options(AssessArguments const& arguments)
{
    constexpr std::uint64_t max_runs = 10'000;
    AssessOptions options;
    options.is_strict = arguments.is_strict;
    options.has_placeholder_traffic = arguments.files.empty() && !arguments.inputs.imports();
    check_symptom(arguments.symptom);
    options.symptom = arguments.symptom;
    options.finds_remedies = !arguments.skips_remedies;
    options.scales_records = !arguments.skips_scaling;
    if (!arguments.seeds.empty()) {
        SeedRange const seeds = read_seeds_in_a_row(arguments.seeds);
        if (seeds.count == 0 || seeds.count > max_runs)
            throw usage_error(fmt::format("--seeds: the limit is {}", max_runs),
                              "use `odradek sweep` on a saved run");
        options.runs = seeds.count;
    }
    std::vector<std::string_view> rows;
    for (Failure const& failure : all_failures())
        rows.push_back(failure.name);
    rows.push_back(headroom_name);
    for (std::string const& name : csv_fields(arguments.only))
        options.only.emplace(choose("--only", name, rows));
    std::ranges::for_each(arguments.accepted, check_accepted);
    options.accepted = {arguments.accepted.begin(), arguments.accepted.end()};
    return options;
}

std::uint64_t first_seed(AssessArguments const& arguments, kafka::Scenario const& scenario)
{
    SeedRange const seeds =
        arguments.seeds.empty() ? SeedRange{} : read_seeds_in_a_row(arguments.seeds);
    return seeds.has_first ? seeds.first : scenario.run.seed.value_or(1);
}

// Assesses the files as they are after the patch, which need not give the scenario with the
// remedies.
Patch assessed_patch(Assessment const& result, importer::Sources const& sources,
                     AssessArguments const& arguments, Workers& workers)
{
    Patch patch = make_patch(result, sources);
    if (patch.diff.empty())
        return patch;
    kafka::ReadResult read;
    try {
        read = read_text({"the patched scenario",
                          import_scenario(arguments.inputs, arguments, patch.contents).text},
                         read_options_of(arguments));
    } catch (UserError const& error) {
        patch.error = error.message;
        return patch;
    }
    if (read.has_errors()) {
        patch.error = "their scenario is invalid";
        return patch;
    }
    AssessOptions options = result.options;
    options.finds_remedies = false;
    options.symptom.clear();
    workers.phase = "with the patch, ";
    std::uint64_t const earlier_errors = workers.runner->internal_error_count();
    patch.result = run_assessment(
        single_variant(std::move(read.variants), arguments.variant, "assess"), options, workers);
    if (workers.runner->internal_error_count() == earlier_errors)
        patch.result->internal_error.reset();
    return patch;
}

ResultOutput::Writers assessment_writers(Output& output, FindingFolder& folder,
                                         AssessArguments const& arguments)
{
    return {.save_findings = [&] { save_runs(output, folder); },
            .render =
                [&](std::string const& format, Paint const& paint) {
                    bool const verbose = arguments.verbose;
                    return format == "json"       ? assessment_json(output)
                           : format == "junit"    ? assessment_junit(output, verbose)
                           : format == "markdown" ? assessment_markdown(output, verbose)
                                                  : assessment_text(output, verbose, paint);
                },
            .write_run_reports =
                [&](std::vector<ReportFile> const& files) {
                    add_github_summary(assessment_markdown(output, arguments.verbose));
                    // The values of --var can be secrets.
                    ImportArguments const& inputs = arguments.inputs;
                    write_run_reports(output, files,
                                      inputs.variables.empty() ? inputs.command_line : "");
                }};
}

ExitCode assess_command(AssessArguments const& arguments)
{
    ResultOutput const destination(arguments, arguments.reports,
                                   {"text", "json", "junit", "markdown"});
    AssessOptions options = read_assess_options(arguments);
    unsigned const jobs = read_jobs(arguments.jobs);
    std::optional<std::int64_t> budget_ms;
    if (!arguments.budget.empty())
        budget_ms = (read_time("--time-budget", arguments.budget) - sim::Instant{}).ms();
    AssessedInput input = read_assessed_input(arguments);
    std::optional<kafka::Scenario> scenario = read_assessed_scenario(input, arguments);
    if (!scenario)
        return ExitCode::invalid;
    options.first_seed = first_seed(arguments, *scenario);
    options.states_disk_rate = states_disk_rate(input.text, read_options_of(arguments), *scenario);
    options.reference = read_reference({arguments.reference, arguments.base}, arguments,
                                       arguments.inputs, *scenario);
    if (input.sources)
        options.has_ephemeral_brokers = has_only_ephemeral_brokers(input.sources->facts);
    FindingFolder folder(arguments.out, scenario->name);
    folder.check(folder.file_name("fixed.json"));
    if (input.is_imported) {
        input.text.name = folder.write("imported-" + scenario->name + ".json", input.text.text);
        if (!arguments.quiet)
            fmt::print(stderr, "odradek: the scenario is saved as {}\n",
                       shell_word(input.text.name));
    }

    Workers workers{std::make_shared<CampaignRunner>(jobs, arguments.quiet, budget_ms)};
    Assessment const result = run_assessment(std::move(*scenario), std::move(options), workers);
    std::optional<Patch> patch;
    if (!arguments.inputs.from.empty() && result.fixed)
        patch = assessed_patch(result, *input.sources, arguments, workers);
    workers.runner->progress.clear();
    auto const literal_at = [root = json_of(input.text)](std::string const& pointer) {
        kafka::Node const* const node = root ? kafka::value_at(*root, pointer) : nullptr;
        return node == nullptr ? "" : node->text;
    };
    auto const is_inherited = [root = json_of(input.text)](std::string const& pointer) {
        return root &&
               (pointer.find("/config/") != std::string::npos ||
                pointer.find("/librdkafkaConfig/") != std::string::npos) &&
               kafka::value_at(*root, pointer) == nullptr;
    };
    Output output{.result = result,
                  .workers = workers,
                  .locate = input.locate,
                  .is_inherited = is_inherited,
                  .literal_at = literal_at,
                  .sources = input.sources,
                  .differences = input.differences,
                  .patch = std::move(patch),
                  .is_imported = input.is_imported,
                  .run_options = repeat_options(arguments)};
    destination.deliver(assessment_writers(output, folder, arguments));
    return result.exit_code();
}

void assess_options(Options& options, AssessArguments& a)
{
    a.inputs.command_line = "odradek assess " + options.line();
    options.value("FILE", a.files, "FILE",
                  "Scenario to assess: a file or the name of a built-in example. Instead, use "
                  "--from, --bootstrap-server or the other options of `odradek new`.");
    options.flag(
        "--strict", a.is_strict,
        "Also fail for rare races, for tuning that multiplies harm, for risks in the headroom, and "
        "for harm that the usual safe settings do not prevent.");
    options.value("--accept", a.accepted, "NAME[:SUBJECT]",
                  "Accept a cause or a kind of harm, for one topic, workload or group or for all, "
                  "as in failed-sends:checkout. May be repeated.");
    options.value("--base", a.base, "COMMIT",
                  "Also fail for a new finding or a sharply smaller margin, compared with the same "
                  "files in this git commit. An empty value compares nothing.");
    options.value("--reference", a.reference, "FILE",
                  "Like --base, but compare with an earlier JSON result, or with a scenario.");
    options.value("--symptom", a.symptom, "KIND",
                  "Begin the result with the failures that produce this symptom, and their "
                  "mechanisms. The kinds are those of `odradek run --symptom`.");
    options.format(a, "text|json|junit|markdown");
    options.value("--report", a.reports, "FORMAT=FILE",
                  "Also write the result to a file, as in --report junit=assess.xml or --report "
                  "html=assess.html. May be repeated.");
    options.flag("-v,--verbose", a.verbose,
                 "List every finding, with the command that repeats it, and every assumed value.");
    options.value("--only", a.only, "ROW,ROW,...",
                  "Run only these rows, such as broker-crash,zone-loss,headroom.");
    options.value("--seeds", a.seeds, "N|A..B", "Run each row at least N times (default: 12).");
    options.flag("--no-remedies", a.skips_remedies, "Do not search for remedies.");
    options.flag("--no-scaling", a.skips_scaling,
                 "Simulate every record, even above 1,000 per second. This can take hours.");
    options.time_budget(
        a.budget, "Stop after this much wall-clock time. An incomplete assessment cannot pass.");
    options.value("--out", a.out, "DIR",
                  "Save the scenario of each cell in DIR (default: odradek-findings).");
    declare_import_options(options, a.inputs);
    options.variant(a);
    options.set(a);
    options.lenient_config(a);
    options.jobs(a);
    options.quiet(a);
    options.color(a);
    options.exit_code_style(a);
}

}  // namespace

}  // namespace odradek::cli::assess

namespace odradek::cli {

Subcommand assess_verb()
{
    return {assess::assess_options, assess::assess_command,
            "Examples:\n"
            "  odradek assess checkout --only broker-crash,leader-cut-off\n"
            "  odradek assess --from server.properties --from application.yml\n"
            "  odradek assess cluster.json --report junit=assess.xml\n"
            "\n"
            "Exit codes: 0 passed; 1 a row failed; 2 a row is in doubt, or the assessment is\n"
            "incomplete; otherwise as for `run`.\n"};
}

}  // namespace odradek::cli
