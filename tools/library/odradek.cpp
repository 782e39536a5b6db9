#include "model/cluster/findings/finding_list.h"
#include "model/cluster/findings/notice_views.h"
#include "tools/library/odradek/odradek.h"

#include <algorithm>
#include <atomic>
#include <exception>
#include <thread>

#include <fmt/format.h>

#include "model/causes/acceptance.h"
#include "model/cluster/cluster.h"
#include "model/scenario/input/passwords.h"
#include "model/scenario/reader.h"
#include "sim/trace/story.h"
#include "tools/cli/host/jobs.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/gallery.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/library/library_access.h"

namespace odradek {

struct Scenario::Content {
    std::vector<std::shared_ptr<kafka::Scenario const>> variants;
    std::string file;      // As a shell takes it,
    std::string settings;  // and these: " --set ...".
};

namespace {

Verdict verdict_of(kafka::RunResult const& result)
{
    switch (result.verdict) {
    case kafka::RunResult::Verdict::held:
        return Verdict::held;
    case kafka::RunResult::Verdict::violated:
        return Verdict::violated;
    case kafka::RunResult::Verdict::inconclusive:
        return Verdict::inconclusive;
    }
    return Verdict::inconclusive;
}

}  // namespace

Run public_run(kafka::Cluster const& cluster, kafka::explain::FailedRun const& which,
               kafka::RunResult& result)
{
    std::vector<std::string> partitions;
    for (kafka::check::Violation const& violation : result.violations)
        partitions.push_back(kafka::explain::partition_name(violation, cluster.names()));
    std::vector<kafka::explain::Attribution> causes;
    if (which.scenario && kafka::explain::needs_causes(which.scenario->expect, result))
        causes =
            kafka::explain::find_and_accept_causes(which, partitions, result, [] { return false; });
    Run run;
    run.scenario = result.scenario;
    run.variant = result.variant;
    run.seed = result.seed;
    run.verdict = verdict_of(result);
    for (std::size_t i = 0; i < result.violations.size(); ++i) {
        kafka::check::Violation const& violation = result.violations[i];
        run.violations.push_back({violation.name, partitions[i], violation.count, violation.unit,
                                  violation.what, violation.because,
                                  std::chrono::nanoseconds(violation.time.ns), result.expected[i]});
    }
    for (kafka::explain::Attribution const& found : causes)
        if (found.violation) {
            run.violations[*found.violation].cause = found.cause.name;
            run.violations[*found.violation].cause_category = category_name(found.cause);
        }
    for (kafka::ExpectationResult const& expectation : result.expectations)
        if (!expectation.held)
            run.unmet.push_back(fmt::format("{}: {}", expectation.name, expectation.detail));
    for (kafka::Finding const& finding : result.balance)
        if (kafka::fails_run(finding))
            run.unmet.push_back(fmt::format("{}: {}", finding.name, finding.sentence()));
    for (kafka::ClientResult const& client : result.clients)
        run.clients.push_back({client.name, client.workload, client.records_sent,
                               client.records_acknowledged, client.records_failed,
                               client.records_unknown, client.records_consumed,
                               client.records_unsettled});
    for (kafka::Notice const& notice : kafka::notices_with_views(result))
        run.notices.push_back(
            {notice.name, notice.about, notice.what, notice.untried, notice.expected});
    if (result.records)
        run.records_lost = result.records->lost;
    run.elections = result.elections;
    run.unclean_elections = result.unclean_elections;
    run.events = result.events;
    run.length = std::chrono::nanoseconds(result.end.ns);
    run.digest = result.digest;
    if (!result.inconclusive_because.empty())
        run.notices.insert(run.notices.begin(),
                           {"run-unfinished", "", result.inconclusive_because, true});
    return run;
}

std::string Run::text() const
{
    std::string text =
        fmt::format("{}{}{}, seed {}: {}\n", scenario, variant.empty() ? "" : " ", variant, seed,
                    held()                         ? "passed"
                    : verdict == Verdict::violated ? "VIOLATED"
                                                   : "inconclusive");
    for (Violation const& violation : violations) {
        if (violation.expected)
            continue;
        text += fmt::format("  {}: {}\n", violation.law, violation.what);
        for (std::string const& fact : violation.because)
            text += fmt::format("    {}\n", fact);
        if (!violation.cause.empty())
            text += fmt::format("    cause: {} ({})\n", violation.cause, violation.cause_category);
    }
    for (Notice const& notice : notices)
        if (notice.untried && !notice.expected)
            text += fmt::format("  {}\n", notice.what);
    for (std::string const& missing : unmet)
        text += fmt::format("  {}\n", missing);
    return repeat.empty() ? text : text + fmt::format("  repeat: {}\n", repeat);
}

Scenario Scenario::from_file(std::string const& path, std::vector<std::string> settings)
{
    try {
        cli::ScenarioText const found = cli::find_scenario(path);
        return from_text(found.text, found.name, std::move(settings));
    } catch (cli::UserError const& error) {
        throw BadScenario(fmt::format("{}: error: {}; gallery() lists the built-in examples", path,
                                      error.message));
    }
}

Scenario Scenario::from_text(std::string_view json, std::string const& name,
                             std::vector<std::string> settings)
{
    auto content = std::make_shared<Content>();
    content->file = cli::shell_word(name);
    for (std::string const& setting : settings)
        content->settings += " --set " + cli::shell_word(kafka::mask_setting(setting));
    kafka::ReadOptions options;
    options.set = std::move(settings);
    kafka::ReadResult read = cli::refuse_external_workloads(
        cli::read_text({name, std::string{json}}, std::move(options)), name);
    if (read.has_errors())
        throw BadScenario(kafka::render(read.diagnostics));
    for (kafka::Scenario& variant : read.variants)
        content->variants.push_back(std::make_shared<kafka::Scenario const>(std::move(variant)));
    return Scenario(std::move(content));
}

std::shared_ptr<kafka::Scenario const> const& LibraryAccess::only_variant(Scenario const& scenario)
{
    auto const& variants = scenario.content_->variants;
    if (variants.size() > 1)
        throw SimulationError(fmt::format("{} has {} variants; choose one, such as \"{}\"",
                                          scenario.content_->file, variants.size(),
                                          variants.front()->variant));
    return variants.front();
}

std::string LibraryAccess::repeat_command(Scenario const& scenario, std::uint64_t seed)
{
    Scenario::Content const& content = *scenario.content_;
    std::string const& variant = content.variants.front()->variant;
    return fmt::format("odradek run {}{}{} --seed {}", content.file, content.settings,
                       variant.empty() ? "" : " --variant " + cli::shell_word(variant), seed);
}

std::vector<std::string> gallery()
{
    std::vector<std::string> names;
    for (cli::GalleryScenario const& scenario : cli::gallery())
        names.emplace_back(scenario.name);
    return names;
}

Run Scenario::run() const { return run(content_->variants.front()->run.seed.value_or(1)); }

Run Scenario::run(std::uint64_t seed, Story const& story) const
{
    std::shared_ptr<kafka::Scenario const> const& scenario = content_->variants.front();
    kafka::Cluster cluster(scenario, seed);
    if (story)
        cluster.listen([&](sim::StoryEvent const& event) {
            if (std::string const lines = sim::story_lines(event); !lines.empty())
                story(lines);
        });
    kafka::RunResult result = cluster.run();
    Run run = public_run(cluster, {scenario, seed}, result);
    run.repeat = LibraryAccess::repeat_command(*this, seed);
    return run;
}

std::vector<Run> Scenario::run(Seeds seeds, unsigned jobs) const
{
    std::size_t const of_each = seeds.last < seeds.first ? 0 : seeds.last - seeds.first + 1;
    std::vector<Run> runs(of_each * content_->variants.size());
    std::vector<Scenario> alone;
    for (std::string const& name : variants())
        alone.push_back(variant(name));
    std::atomic<bool> const stop{false};
    cli::in_order(
        runs.size(), jobs == 0 ? std::max(std::thread::hardware_concurrency(), 1U) : jobs,
        [&](std::size_t i) { runs[i] = alone[i / of_each].run(seeds.first + i % of_each); },
        [](std::size_t) {}, [] {}, stop);
    return runs;
}

std::vector<std::string> Scenario::variants() const
{
    std::vector<std::string> names;
    for (auto const& variant : content_->variants)
        names.push_back(variant->variant);
    return names;
}

Scenario Scenario::variant(std::string_view name) const
{
    for (auto const& variant : content_->variants)
        if (variant->variant == name) {
            auto one = std::make_shared<Content>(*content_);
            one->variants = {variant};
            return Scenario(std::move(one));
        }
    throw std::out_of_range(fmt::format("{} has no variant {}", content_->file, name));
}

}  // namespace odradek
