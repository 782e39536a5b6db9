// `odradek diff A B`: two runs in step, until an event differs. Then what led to it, what each side
// decided that the other never did, and what came of both.
#include <algorithm>
#include <cctype>
#include <cstdio>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/cluster/cluster.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/written_reports.h"
#include "tools/cli/runner/loading/named_run.h"
#include "tools/cli/runner/options/report_files.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/results/outcome_figures.h"
#include "tools/cli/runner/runs/causes.h"
#include "tools/cli/runner/runs/lockstep.h"

namespace odradek::cli {

namespace {

struct DiffArguments : OutputArguments {
    std::vector<std::string> files;
    std::string until;
    std::vector<std::string> set;
    std::vector<std::string> set_left;
    std::vector<std::string> set_right;
    // One for both runs, or one of each.
    std::vector<std::string> seeds;
    std::vector<std::string> variants;
    std::vector<std::string> reports;
};

using kafka::Cluster;
using sim::StoryEvent;
using Json = nlohmann::ordered_json;

constexpr std::size_t causes_at_most = 6;

enum class SideOf : std::uint8_t { left, right };

std::string of_side(std::vector<std::string> const& values, SideOf side)
{
    return values.empty() ? std::string{} : side == SideOf::left ? values.front() : values.back();
}

NamedRun find_side(DiffArguments const& arguments, SideOf side)
{
    DiffArguments const& typed = arguments;
    RunChoice choice{of_side(typed.seeds, side), of_side(typed.variants, side), arguments.set,
                     arguments.quiet || side == SideOf::right};
    std::vector<std::string> const& own = side == SideOf::left ? typed.set_left : typed.set_right;
    choice.set.insert(choice.set.end(), own.begin(), own.end());
    return find_run(of_side(arguments.files, side), choice);
}

// Whether the next event comes no later than that.
bool goes_on_until(Cluster& cluster, std::optional<sim::Instant> until)
{
    return !until || cluster.next_event_time() <= *until;
}

// One run from where the two part to its end.
struct Side {
    explicit Side(NamedRun named) : run(std::move(named)), cluster(run.scenario, run.seed) {}

    void finish(std::optional<sim::Instant> until)
    {
        Hearing hearing;
        hearing.attach(cluster, sim::Telling::decisions);
        while (!interrupted_flag() && goes_on_until(cluster, until) && hearing.step())
            story.insert(story.end(), hearing.told().begin(), hearing.told().end());
        record.seed = run.seed;
        conclude(cluster, "--until", record);
    }

    NamedRun run;
    Cluster cluster;
    std::vector<StoryEvent> story;
    RunRecord record;
};

// What is left of a note when two runs are compared. Times, offsets and drawn ids differ between
// any two; small numbers name brokers, partitions and epochs.
enum class Gist : std::uint8_t { kind, with_small_numbers };

std::string gist_of(std::string const& note, Gist gist_is)
{
    std::string gist;
    for (std::size_t i = 0; i < note.size();) {
        std::size_t end = i;
        std::size_t digits = 0;
        bool fraction = false;
        for (; end < note.size() &&
               (std::isalnum(static_cast<unsigned char>(note[end])) != 0 || note[end] == '.');
             ++end) {
            digits += std::isdigit(static_cast<unsigned char>(note[end])) != 0;
            fraction = fraction || note[end] == '.';
        }
        if (end == i)
            gist += note[i++];
        else {
            bool const varies = digits >= 3 || (digits != 0 && (fraction || gist_is == Gist::kind));
            gist += varies ? "#" : note.substr(i, end - i);
            i = end;
        }
    }
    return gist;
}

// The first event of `one` at which somebody decides what he never decides in `other`; only these
// notes are left.
std::optional<StoryEvent> first_of_its_own(std::vector<StoryEvent> const& one,
                                           std::vector<StoryEvent> const& other,
                                           std::vector<StoryEvent> const& common, Gist gist)
{
    std::set<std::pair<std::string, std::string>> known;
    for (std::vector<StoryEvent> const* events : {&common, &other})
        for (StoryEvent const& event : *events)
            for (std::string const& note : event.notes)
                known.emplace(event.node, gist_of(note, gist));
    for (StoryEvent event : one) {
        std::erase_if(event.notes, [&](std::string const& note) {
            return known.count({event.node, gist_of(note, gist)}) != 0;
        });
        if (!event.notes.empty())
            return event;
    }
    return std::nullopt;
}

Json events_json(std::vector<StoryEvent> const& events)
{
    Json list = Json::array();
    for (StoryEvent const& event : events)
        list.push_back({{"event", event.number},
                        {"timeNs", event.time.ns},
                        {"node", event.node},
                        {"what", event.what},
                        {"notes", event.notes}});
    return list;
}

struct Difference {
    Divergence divergence;
    std::vector<StoryEvent> causes;  // Common to both.
    std::vector<StoryEvent> left;    // Decided on this side alone, first.
    std::vector<StoryEvent> right;
    std::vector<FigurePair> figures;
};

// What had led to the event, on either side, before the two parted.
std::vector<StoryEvent> find_causes(Side const& left, Divergence const& divergence,
                                    EventJournal const& journal)
{
    std::vector<std::uint64_t> numbers;
    for (std::vector<StoryEvent> const* side : {&divergence.left, &divergence.right})
        if (!side->empty() && side->front().cause != 0) {
            numbers.push_back(side->front().cause);
            std::vector<std::uint64_t> const more =
                journal.causes_of(side->front().cause, causes_at_most * 4);
            numbers.insert(numbers.end(), more.begin(), more.end());
        }
    if (numbers.empty())
        return {};
    Cluster again(left.run.scenario, left.run.seed);
    std::vector<StoryEvent> causes =
        tell_events(again, std::move(numbers), divergence.position, sim::Telling::decisions);
    tell_rounds_once(causes);
    if (causes.size() > causes_at_most)
        causes.erase(causes.begin(), causes.end() - causes_at_most);
    return causes;
}

std::string difference_text(Side const& left, Side const& right, Difference const& found)
{
    auto const side = [](char const* name, std::vector<StoryEvent> const& events,
                         char const* otherwise) {
        return fmt::format("{}\n{}", name, events.empty() ? otherwise : numbered_lines(events));
    };
    std::string text =
        fmt::format("left   {}{}\nright  {}{}\n\n", left.run.title(), left.run.alone.settings,
                    right.run.title(), right.run.alone.settings);
    text += fmt::format("{} events are identical", found.divergence.position);
    text += found.causes.empty() ? "\n"
                                 : "; causes of the next event:\n" + numbered_lines(found.causes);
    text += "\nfirst event that differs:\n";
    text += side("left", found.divergence.left, "  the run has ended\n");
    text += side("right", found.divergence.right, "  the run has ended\n");
    if (says_the_same(found.divergence.left, found.divergence.right))
        text += "both events have the same description, but their payloads or other pending events "
                "differ\n";
    if (found.left.empty() && found.right.empty()) {
        text += "\nboth runs make the same decisions\n";
    } else {
        text += "\nfirst decision that only one run makes:\n";
        text += side("left", found.left, "  none\n");
        text += side("right", found.right, "  none\n");
    }
    return text + "\n" + figures_text(found.figures, "left", "right");
}

// One side, with what led to the place where the two part.
report::RunToRecord to_record(Side const& side, Difference const* found,
                              std::vector<StoryEvent> const& event,
                              std::vector<StoryEvent> const& decision)
{
    report::RunToRecord run{
        .scenario = side.run.scenario, .seed = side.run.seed, .known = &side.record};
    if (found == nullptr || event.empty())
        return run;
    report::FoundOut parting{.text = "The two runs diverge here.", .at = event.front().time};
    for (std::vector<StoryEvent> const* events : {&found->causes, &event, &decision})
        for (StoryEvent const& one : *events)
            parting.events.push_back({one.number});
    run.found_out.push_back(std::move(parting));
    return run;
}

void print_json(Side const& left, Side const& right, std::optional<Difference> const& found)
{
    auto const head = [](Side const& side) {
        return Json{{"run", side.run.title()},
                    {"settings", side.run.alone.settings},
                    {"digest", side.record.result.digest}};
    };
    Json json{{"schema", "odradek/diff/1"},
              {"same", !found},
              {"left", head(left)},
              {"right", head(right)}};
    if (found) {
        json["eventsAlike"] = found->divergence.position;
        json["causes"] = events_json(found->causes);
        json["left"]["event"] = events_json(found->divergence.left);
        json["right"]["event"] = events_json(found->divergence.right);
        json["left"]["decidesAlone"] = events_json(found->left);
        json["right"]["decidesAlone"] = events_json(found->right);
        json["figures"] = Json::array();
        for (FigurePair const& figure : found->figures)
            json["figures"].push_back(
                {{"name", figure.name}, {"left", figure.left}, {"right", figure.right}});
    }
    fmt::print("{}", dump(json));
}

// Where they part.
std::string summary_of(std::optional<Difference> const& found)
{
    if (!found)
        return "The two runs are identical.";
    Divergence const& parting = found->divergence;
    std::vector<StoryEvent> const& event = parting.left.empty() ? parting.right : parting.left;
    return event.empty() ? "The two runs differ in their pending events."
                         : fmt::format("The two runs diverge at {}, after {} events.",
                                       sim::to_string(event.front().time), parting.position);
}

// As it was typed, less what says where the answer goes.
std::string command_of(DiffArguments const& arguments)
{
    std::string command = "odradek diff";
    auto const add = [&](std::string_view option, std::vector<std::string> const& values) {
        for (std::string const& value : values)
            command += fmt::format("{} {}", option, shell_word(value));
    };
    add("", arguments.files);
    add(" --seed", arguments.seeds);
    add(" --variant", arguments.variants);
    add(" --set", arguments.set);
    add(" --set-left", arguments.set_left);
    add(" --set-right", arguments.set_right);
    if (!arguments.until.empty())
        add(" --until", {arguments.until});
    return command;
}

void write_runs(std::vector<ReportFile> const& reports, std::string command, Side const& left,
                Side const& right, std::optional<Difference> const& found,
                std::optional<sim::Instant> until, std::string const& text)
{
    static std::vector<StoryEvent> const nothing;
    Difference const* const difference = found ? &*found : nullptr;
    std::vector<report::RunToRecord> runs{
        to_record(left, difference, found ? found->divergence.left : nothing,
                  found ? found->left : nothing),
        to_record(right, difference, found ? found->divergence.right : nothing,
                  found ? found->right : nothing)};
    for (report::RunToRecord& run : runs)
        run.until = until;
    report::ReportData data{.kind = "diff",
                            .title = left.run.title() + " and " + right.run.title(),
                            .command = std::move(command),
                            .text = text,
                            .summary = {summary_of(found)}};
    if (found)
        data.tables.push_back(figures_table(found->figures));
    report::write_reports(reports, std::move(data), std::move(runs));
}

}  // namespace

static ExitCode diff(DiffArguments const& arguments)
{
    if (arguments.files.empty() || arguments.files.size() > 2)
        throw usage_error(fmt::format("diff takes one or two runs, not {}", arguments.files.size()),
                          "try `odradek diff x.json --seed 7 --seed 8`");
    for (auto const& [option, values] :
         {std::pair{"--seed", &arguments.seeds}, std::pair{"--variant", &arguments.variants}})
        if (values->size() > 2)
            throw usage_error(fmt::format("{} is given {} times", option, values->size()),
                              "give it at most twice, once for each run");
    bool const json = is_json(arguments.format);
    std::vector<ReportFile> const reports = read_reports(arguments.reports, arguments.quiet);
    std::optional<sim::Instant> until;
    if (!arguments.until.empty())
        until = read_time("--until", arguments.until);
    catch_interrupts();
    catch_crashes(number(ExitCode::internal, ExitCodeStyle::plain));
    Side left(find_side(arguments, SideOf::left));
    Side right(find_side(arguments, SideOf::right));
    if (!arguments.quiet) {
        left.run.warn_of_other_build();
        right.run.warn_of_other_build();
    }

    EventJournal journal;
    std::vector<StoryEvent> common;
    auto const between = [&](std::vector<StoryEvent> const& told) {
        common.insert(common.end(), told.begin(), told.end());
        journal.add(left.cluster.last().event, left.cluster.events_handled());
        return !interrupted_flag() && goes_on_until(left.cluster, until);
    };
    std::optional<Divergence> divergence =
        find_divergence(left.cluster, right.cluster, Compared::events, between);
    std::optional<Difference> found;
    if (divergence) {
        // Its last step is no longer common.
        while (!common.empty() && !divergence->left.empty() &&
               common.back().number == divergence->left.front().number)
            common.pop_back();
        left.story = divergence->left;
        right.story = divergence->right;
        found = Difference{std::move(*divergence), {}, {}, {}, {}};
    }
    left.finish(until);
    right.finish(until);
    if (interrupted_flag())
        return ExitCode::interrupted;
    if (found) {
        found->causes = find_causes(left, found->divergence, journal);
        for (Gist const gist : {Gist::kind, Gist::with_small_numbers}) {
            if (!found->left.empty() || !found->right.empty())
                break;
            if (auto event = first_of_its_own(left.story, right.story, common, gist))
                found->left.push_back(std::move(*event));
            if (auto event = first_of_its_own(right.story, left.story, common, gist))
                found->right.push_back(std::move(*event));
        }
        found->figures = compare_outcomes(left.record, right.record);
    }
    std::string const text =
        found ? difference_text(left, right, *found)
              : fmt::format("identical runs: {} events, digest {}\n", left.record.result.events,
                            left.record.result.digest);
    if (json)
        print_json(left, right, found);
    else
        fmt::print("{}", text);
    std::fflush(stdout);
    write_runs(reports, command_of(arguments), left, right, found, until, text);
    return found ? ExitCode::violated : ExitCode::held;
}

static void diff_options(Options& options, DiffArguments& a)
{
    options.value("RUN", a.files, "RUN...",
                  "Runs to compare: scenarios, run folders or quoted `odradek run` commands. If "
                  "you give only one, use the options to define the second.");
    options.value(
        "--seed", a.seeds, "N",
        "Use this seed for both runs. Give it twice to set the left and right seeds separately.");
    options.value("--variant", a.variants, "N|NAME",
                  "Use this variant for both runs. Give it twice to set the left and right "
                  "variants separately.");
    options.value("--set", a.set, "/POINTER=VALUE",
                  "Override a field in both scenarios. May be repeated.");
    options.value("--set-left", a.set_left, "/POINTER=VALUE",
                  "Override a field in the left scenario only.");
    options.value("--set-right", a.set_right, "/POINTER=VALUE",
                  "Override a field in the right scenario only.");
    options.value("--until", a.until, "TIME", "Stop comparing at this virtual time.");
    options.format(a);
    add_reports(options, a.reports);
    options.quiet(a, "warnings or hints");
}

Subcommand diff_verb()
{
    return {diff_options, diff,
            "Examples:\n"
            "  odradek diff x.json --seed 7 --seed 8\n"
            "  odradek diff x.json --set-right /run/kafka=3.9\n"
            "  odradek diff out/x/latest 'odradek run x.json --seed 7'\n"
            "\n"
            "Exit codes: 0 the runs are identical; 1 they differ; otherwise as for `run`.\n"};
}

}  // namespace odradek::cli
