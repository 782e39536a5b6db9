#include "tools/cli/commands/serve/served_scenario.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/catalog/causes/cause_table.h"
#include "model/scenario/shapes.h"
#include "model/scenario/units.h"
#include "sim/trace/one_line.h"
#include "tools/cli/commands/serve/served_tls.h"
#include "tools/cli/commands/serve/wrapped_suite.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/importer/served/served_import.h"
#include "tools/cli/output/error_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/programs/run/launch_builder.h"
#include "tools/cli/runner/loading/chosen_variants.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/serving/control/control_json.h"

namespace odradek::cli {

namespace {

ScenarioText default_served_scenario()
{
    return {"<default cluster>",
            fmt::format(R"({{"version": 1, "name": "serve", "run": {{"kafka": "{}"}}, )"
                        R"("cluster": {{"brokers": {{"count": 3}}}}}})",
                        to_string(kafka::simulated_versions().back()))};
}

// Null unless the scenario has exactly one external client, as it does by default.
kafka::Workload const* only_external_client(kafka::Scenario const& scenario)
{
    std::vector<kafka::Workload const*> found;
    for (kafka::Workload const& workload : scenario.workloads)
        if (std::holds_alternative<kafka::ExternalWorkload>(workload.is) && !workload.is_registry())
            found.push_back(&workload);
    return found.size() == 1 && found.front()->count == 1 ? found.front() : nullptr;
}

kafka::ReadResult read_served_scenario(ScenarioText const& text, ServeArguments const& arguments,
                                       ServeSettings const& settings)
{
    kafka::ReadOptions options;
    options.served = true;
    options.lenient_config = arguments.lenient_config;
    options.set = with_security_settings(arguments.set, arguments.security);
    if (!arguments.duration.empty())
        options.set.push_back(
            "/run/duration=" +
            kafka::duration_text(read_time("--duration", arguments.duration) - sim::Instant{}));
    kafka::ReadResult read = read_text(text, options);
    if (arguments.schema_registry && !read.has_errors() && !read.variants.front().registry()) {
        options.set.emplace_back(schema_registry_setting);
        read = read_text(text, options);
    }
    // A scenario's own latency is part of its question, so it stays.
    if (settings.has_low_latency && !read.has_errors() &&
        std::ranges::all_of(read.variants, [](kafka::Scenario const& variant) {
            return variant.network.by_default.latency == kafka::usual_link().latency;
        })) {
        options.set.emplace_back("/network/default/latency=1us");
        read = read_text(text, options);
    }
    if (!read.has_errors() && arguments.advertise.size() > 1)
        if (kafka::Workload const* const client = only_external_client(read.variants.front())) {
            options.set.push_back(fmt::format("/workloads/{}/type=external", client->name));
            options.set.push_back(
                fmt::format("/workloads/{}/count={}", client->name, arguments.advertise.size()));
            read = read_text(text, options);
        }
    if (read.has_errors() || arguments.allow.empty())
        return read;
    auto const is_cause = [](std::string const& name) {
        return kafka::find_word(kafka::known_causes(), name) != nullptr &&
               kafka::find_word(kafka::known_violations(), name) == nullptr;
    };
    // This reading only validates the names of --allow. Its result is discarded, because the
    // setting replaces the scenario's own list.
    ControlJson allowed;
    for (std::string const& name : arguments.allow)
        allowed.push_back({{is_cause(name) ? "cause" : "violation", name}, {"because", "--allow"}});
    options.set.push_back("/expect/allow=" + compact_json(allowed));
    if (kafka::ReadResult validated = read_text(text, options); validated.has_errors())
        return validated;
    for (kafka::Scenario& variant : read.variants)
        for (std::string const& name : arguments.allow)
            if (is_cause(name))
                variant.expect.allow_causes.push_back({"", std::nullopt, "", "--allow", name});
            else
                variant.expect.allow.push_back({name, std::nullopt, "", "--allow"});
    return read;
}

Sweep choose_served_run(std::string const& file, std::vector<kafka::Scenario> const& variants,
                        ServeArguments const& arguments)
{
    std::vector<std::size_t> const chosen = chosen_variants(variants, arguments.variant);
    if (chosen.size() > 1)
        throw usage_error(fmt::format("{} has {} variants", file, chosen.size()),
                          "choose one, as in --variant " + shell_word(variants.front().variant));
    auto const scenario = std::make_shared<kafka::Scenario const>(variants[chosen.front()]);
    std::optional<std::uint64_t> seed = scenario->run.seed;
    if (arguments.seed == "random")
        seed.reset();
    else if (!arguments.seed.empty())
        seed = read_seed("--seed", arguments.seed);
    Variant const run{chosen.front(), scenario, seed ? *seed : random_seed(), 1,
                      scenario->run.seeds == 1};
    return {file, variants.size(), {run}, "", ""};
}

// The user has never seen the generated scenario, so a diagnostic names the imported file instead.
void locate_in_imported_files(std::vector<kafka::Diagnostic>& diagnostics,
                              importer::ServedImport const& imported, std::string const& name)
{
    for (kafka::Diagnostic& diagnostic : diagnostics)
        if (std::string const origin = imported.origin_of(diagnostic.pointer);
            diagnostic.file == name)
            diagnostic = {.severity = diagnostic.severity,
                          .file = origin.empty() ? name : origin,
                          .message = diagnostic.message,
                          .suggestion = diagnostic.suggestion};
}

}  // namespace

ServedScenario::ServedScenario(ServeArguments const& arguments, ServeSettings const& settings)
{
    ServeArguments complete = arguments;
    if (!arguments.command.empty())
        std::ranges::copy(WrappedSuite::allowed_failures(), std::back_inserter(complete.allow));
    std::optional<importer::ServedImport> imported;
    ScenarioText text = default_served_scenario();
    if (!arguments.files.empty() && importer::is_cluster_definition(arguments.files.front())) {
        imported = importer::import_served_cluster(arguments.files, inherited_variables(true));
        text = {arguments.files.front(), imported->scenario};
        auto const tls = convert_key_stores(imported->key_stores, arguments.security, key_stores_);
        complete.set.insert(complete.set.begin(), tls.begin(), tls.end());
        for (std::string const& difference : imported->differences)
            if (!arguments.quiet)
                fmt::print(stderr, "odradek: difference: {}\n", sim::one_line(difference));
    } else if (arguments.files.size() > 1) {
        throw usage_error(fmt::format("unexpected argument \"{}\"", arguments.files[1]),
                          "serve takes at most one scenario file");
    } else if (!arguments.files.empty()) {
        text = find_scenario(arguments.files.front());
    }
    kafka::ReadResult read = read_served_scenario(text, complete, settings);
    if (imported)
        locate_in_imported_files(read.diagnostics, *imported, text.name);
    if (read.has_errors() && settings.json)
        report_on_one_line(read.diagnostics);
    else
        print_load_diagnostics(text.name, read, arguments);
    if (!read.has_errors())
        sweep_ = choose_served_run(text.name, read.variants, arguments);
}

}  // namespace odradek::cli
