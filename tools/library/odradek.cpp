#include "tools/library/odradek/odradek.h"
#include "model/cluster/findings/finding_list.h"

#include <algorithm>
#include <atomic>
#include <exception>
#include <set>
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
#include "tools/cli/runner/results/findings/notice_views.h"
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

Run public_run(kafka::explain::FailedRun const& which, kafka::RunResult& result)
{
    if (which.scenario && kafka::explain::needs_causes(which.scenario->expect, result))
        kafka::explain::find_and_accept_causes(which, result, [] { return false; });
    Run run;
    run.scenario = result.scenario;
    run.variant = result.variant;
    run.seed = result.seed;
    run.verdict = verdict_of(result);
    for (kafka::Finding const& finding : result.findings)
        if (finding.is_violation()) {
            run.violations.push_back(
                {finding.name, finding.partition, finding.count, finding.unit, finding.what,
                 finding.because, std::chrono::nanoseconds(finding.time.ns), finding.is_allowed()});
            if (finding.attribution) {
                run.violations.back().cause = finding.cause;
                run.violations.back().cause_category = category_name(finding.attribution->cause);
            }
        } else if (finding.is_expect_entry() ? !finding.is_met() : kafka::fails_run(finding)) {
            run.unmet.push_back(fmt::format("{}: {}", finding.name, finding.sentence()));
        }
    for (kafka::ClientResult const& client : result.clients)
        run.clients.push_back({client.name, client.workload, client.records_sent,
                               client.records_acknowledged, client.records_failed,
                               client.records_unknown, client.records_consumed,
                               client.records_unsettled});
    for (kafka::Finding const& notice : cli::notices_with_views(result))
        run.notices.push_back(
            {notice.name, notice.about(), notice.what, notice.is_doubt(), notice.is_allowed()});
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

void doubt_unreached(std::span<kafka::Findings const> findings, std::span<Run> runs)
{
    std::vector<kafka::Findings const*> lists;
    for (kafka::Findings const& list : findings)
        lists.push_back(&list);
    for (kafka::Finding const& doubt : std::views::reverse(kafka::never_reached(lists)))
        for (Run& run : runs) {
            run.notices.insert(run.notices.begin(), {doubt.name, doubt.about(), doubt.what, true});
            if (run.held())
                run.verdict = Verdict::inconclusive;
        }
}

std::vector<std::string> failure_lines(Run const& run)
{
    std::vector<std::string> lines;
    for (Violation const& violation : run.violations) {
        if (violation.expected)
            continue;
        lines.push_back(fmt::format("{}: {}", violation.law, violation.what));
        for (std::string const& fact : violation.because)
            lines.push_back("  " + fact);
        if (!violation.cause.empty())
            lines.push_back(
                fmt::format("  cause: {} ({})", violation.cause, violation.cause_category));
    }
    for (Notice const& notice : run.notices)
        if (notice.untried && !notice.expected)
            lines.push_back(notice.what);
    lines.insert(lines.end(), run.unmet.begin(), run.unmet.end());
    if (!run.repeat.empty())
        lines.push_back("repeat: " + run.repeat);
    return lines;
}

std::string Run::text() const
{
    std::string text =
        fmt::format("{}{}{}, seed {}: {}\n", scenario, variant.empty() ? "" : " ", variant, seed,
                    held()                         ? "passed"
                    : verdict == Verdict::violated ? "VIOLATED"
                                                   : "inconclusive");
    for (std::string const& line : failure_lines(*this))
        text += fmt::format("  {}\n", line);
    return text;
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
    Run run = public_run({scenario, seed}, result);
    doubt_unreached({&result.findings, 1}, {&run, 1});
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
    // Only the steps and conditions without effect are kept of a result.
    std::vector<kafka::Findings> missed(runs.size());
    auto const work = [&](std::size_t i) {
        auto const& scenario = content_->variants[i / of_each];
        std::uint64_t const seed = seeds.first + i % of_each;
        kafka::RunResult result = kafka::Cluster(scenario, seed).run();
        runs[i] = public_run({scenario, seed}, result);
        runs[i].repeat = LibraryAccess::repeat_command(alone[i / of_each], seed);
        std::ranges::copy_if(result.findings, std::back_inserter(missed[i]), [](auto const& one) {
            return one.kind == kafka::FindingKind::unreached ||
                   one.source == kafka::Finding::Source::sometimes ||
                   one.source == kafka::Finding::Source::simulator;
        });
    };
    cli::in_order(
        runs.size(), jobs == 0 ? std::max(std::thread::hardware_concurrency(), 1U) : jobs, work,
        [](std::size_t) {}, [] {}, stop);
    // One variant suffices for a `sometimes`.
    std::set<std::string> reached;
    for (kafka::Finding const& finding : std::views::join(missed))
        if (finding.is_met())
            reached.insert(finding.name);
    for (kafka::Findings& findings : missed)
        std::erase_if(findings, [&](kafka::Finding const& finding) {
            return finding.source == kafka::Finding::Source::sometimes &&
                   reached.contains(finding.name);
        });
    for (std::size_t first = 0; first < runs.size(); first += of_each)
        doubt_unreached(std::span{missed}.subspan(first, of_each),
                        std::span{runs}.subspan(first, of_each));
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
