#include "tools/assess/output/confirmation.h"

#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/assess/output/real_scenario.h"
#include "tools/assess/output/sentences.h"
#include "tools/cli/output/markdown.h"
#include "tools/cli/output/screen.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli::assess {

namespace {

RealCommand real_command_of(Output const& output, RunScenario const& run, Harm const& harm)
{
    if (entry_points.real_obstacle == nullptr)
        return {.reason = "this build has no --real"};
    if (std::string reason = entry_points.real_obstacle(*run, harm); !reason.empty())
        return {.reason = std::move(reason)};
    std::string const file = output.file_of(run);
    return {file, repeat_command(file, output.run_options + entry_points.real_confirmation(*run))};
}

// Nothing for a race, which is not a run of the plan.
std::optional<RunKey> key_of_example(Plan const& plan, Finding const& finding)
{
    if (!finding.recurrence_in)
        for (RunKey const& key : plan.rows[finding.row].runs)
            if (plan.seed_of(key) == finding.example->run.seed)
                return key;
    return std::nullopt;
}

using SaveRun = std::function<void(RunScenario const&, std::string)>;

std::string file_stem(Finding const& finding)
{
    return fmt::format("{}-{}", all_failures()[finding.row].name, harm_name(finding.harm));
}

// A run that has the finding without the parts that --real refuses.
std::optional<std::pair<RunKey, RunScenario>> simpler_example(Output const& output,
                                                              Finding const& finding)
try {
    Assessment const& result = output.result;
    if (entry_points.real_obstacle == nullptr || finding.recurrence_in ||
        result.exit_code() == ExitCode::held ||
        !entry_points.real_obstacle(without_simulated_parts(*finding.example), finding.harm)
             .empty())
        return std::nullopt;
    Workers workers = output.workers;
    Trials simpler(without_simulated_parts(result.file), result.plan, workers);
    for (RunKey const& key : result.plan.rows[finding.row].runs)
        if (simpler.is_valid() && finding.cases.contains(key.number) &&
            finding.occurs_in(simpler.sample(key)))
            return std::pair{key, simpler.sample(key).scenario};
    return std::nullopt;
} catch (Stopped const&) {
    return std::nullopt;
}

// A fault is aimed during its run, so the fixed scenario must run once to get its timeline.
RealCommand remedy_command(Output const& output, Finding const& finding, kafka::Scenario scenario,
                           std::optional<RunKey> const& key, SaveRun const& save)
try {
    if (!key)
        return {.reason = "the changes shift the timing of the race, so one run proves nothing"};
    Workers workers = output.workers;
    Trials fixed(std::move(scenario), output.result.plan, workers);
    Sample const& sample = fixed.sample(*key);
    if (!sample.internal_error.empty())
        return {.reason = "its simulation ended with an internal error: " + sample.internal_error};
    if (!sample.counts)
        return {.reason = "this run's fault does not occur in the fixed scenario"};
    save(sample.scenario, file_stem(finding) + "-fixed");
    return real_command_of(output, sample.scenario, finding.harm);
} catch (Stopped const&) {
    return {.reason = "the assessment was stopped"};
}

// The lead of each line, which its command or its reason follows.
std::vector<std::pair<std::string, RealCommand>> confirmation_lines(Output const& output)
{
    std::vector<std::pair<std::string, RealCommand>> lines;
    auto const add = [&](char const* subject, RealCommand const& real) {
        // After a pass, this line would read as a doubt about the verdict.
        if (real.command.empty() && output.result.exit_code() == ExitCode::held)
            return;
        lines.emplace_back(real.command.empty()
                               ? fmt::format("The {} cannot be confirmed on Kafka:", subject)
                               : fmt::format("Confirm the {} on Kafka:", subject),
                           real);
    };
    if (auto const& confirmation = output.confirmation) {
        add("first finding", confirmation->of_finding);
        if (confirmation->of_remedy)
            add("remedy", *confirmation->of_remedy);
    }
    return lines;
}

nlohmann::ordered_json real_command_json(RealCommand const& real)
{
    if (real.command.empty())
        return {{"command", nullptr}, {"file", nullptr}, {"reason", real.reason}};
    return {{"command", real.command}, {"file", real.file}, {"reason", nullptr}};
}

}  // namespace

void add_confirmation(Output& output,
                      std::function<void(RunScenario const&, std::string)> const& save)
{
    Assessment const& result = output.result;
    if (result.findings.empty())
        return;
    Finding const& finding = *deciding_findings(result, result.findings.front().row).front();
    Confirmation confirmation{static_cast<std::size_t>(&finding - result.findings.data()),
                              real_command_of(output, finding.example, finding.harm)};
    auto const simpler =
        confirmation.of_finding.command.empty() ? simpler_example(output, finding) : std::nullopt;
    if (simpler) {
        save(simpler->second, file_stem(finding) + "-real");
        confirmation.of_finding = real_command_of(output, simpler->second, finding.harm);
    }
    if (finding.remedy && !confirmation.of_finding.command.empty())
        confirmation.of_remedy = remedy_command(
            output, finding, simpler ? without_simulated_parts(*result.fixed) : *result.fixed,
            simpler ? simpler->first : key_of_example(result.plan, finding), save);
    output.workers.runner->progress.clear();
    output.confirmation = std::move(confirmation);
}

std::string confirmation_text(Output const& output)
{
    std::string text;
    for (auto const& [lead, real] : confirmation_lines(output))
        text += real.command.empty() ? screen_lines(0, lead + " " + real.reason + ".", SIZE_MAX)
                                     : fmt::format("{} {}\n", lead, real.command);
    return text;
}

std::string confirmation_markdown(Output const& output)
{
    std::string text;
    for (auto const& [lead, real] : confirmation_lines(output))
        text += real.command.empty()
                    ? fmt::format("\n{} {}.\n", lead, markdown_text(real.reason))
                    : fmt::format("\n{}\n\n    {}\n", lead, sim::one_line(real.command));
    return text;
}

nlohmann::ordered_json confirmation_json(Output const& output)
{
    auto const& confirmation = output.confirmation;
    if (!confirmation)
        return nullptr;
    return {{"index", confirmation->finding},
            {"finding", real_command_json(confirmation->of_finding)},
            {"remedy", confirmation->of_remedy ? real_command_json(*confirmation->of_remedy)
                                               : nlohmann::ordered_json()}};
}

}  // namespace odradek::cli::assess
