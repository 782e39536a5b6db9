#include "tools/museum/tournament.h"

#include <algorithm>
#include <optional>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/catalog/vocabulary.h"
#include "model/scenario/reader.h"
#include "tools/museum/museum.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

// What of a timeline stays when the faults are drawn: operators and applications.
bool breaks_something(kafka::Verb verb)
{
    using Is = kafka::Verb;
    constexpr std::array faults{
        Is::crash,        Is::restart,   Is::shutdown,    Is::pause,         Is::resume,
        Is::power_loss,   Is::partition, Is::isolate,     Is::hold,          Is::heal,
        Is::link,         Is::disk,      Is::disk_full,   Is::disk_fail,     Is::disk_wipe,
        Is::disk_corrupt, Is::clock,     Is::kill_client, Is::clean_restart, Is::rolling_restart};
    return std::find(faults.begin(), faults.end(), verb) != faults.end();
}

std::string timeline_without_faults(kafka::Scenario const& scenario)
{
    Json const timeline = Json::parse(kafka::resolved_json(scenario))["timeline"];
    std::set<std::string> left_out;
    Json kept = Json::array();
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
        kafka::Step const& step = scenario.timeline[i];
        auto const* after = std::get_if<kafka::After>(&step.trigger);
        if (breaks_something(step.action.verb) ||
            (after != nullptr && left_out.contains(after->step)))
            left_out.insert(step.id);
        else
            kept.push_back(timeline[i]);
    }
    return kept.dump();
}

std::string_view chaos_of(Search search)
{
    switch (search) {
    case Search::story:
        return {};
    case Search::uniform:
        return R"({"profile":"moderate"})";
    case Search::swarm:
        return R"({"profile":"moderate","swarm":true,"rotate":"20s"})";
    case Search::priorities:
        return R"({"profile":"priorities"})";
    case Search::triggers:
        return R"({"profile":"triggers"})";
    }
    return {};
}

// Nothing if the flaw is in what would be replaced.
std::optional<FoundExhibit> searched(FoundExhibit found, Search search)
{
    if (search == Search::story)
        return found;
    std::string const pointer = found.exhibit.pointer();
    if (pointer.starts_with("/timeline") || pointer.starts_with("/chaos"))
        return std::nullopt;
    kafka::Scenario const scenario = *read_exhibit(found, true);
    found.set = {"/timeline=" + timeline_without_faults(scenario),
                 fmt::format("/chaos={}", chaos_of(search))};
    // Time enough to be well again whatever was drawn.
    if (scenario.run.settle < sim::Duration{30'000'000'000})
        found.set.emplace_back("/run/settle=30s");
    return found;
}

bool is_judge(std::string const& name)
{
    return find_word(kafka::known_invariants(), name) != nullptr ||
           find_word(kafka::known_anomalies(), name) != nullptr ||
           find_word(kafka::known_final_states(), name) != nullptr;
}

std::set<std::string> speakers(std::vector<Attempt> const& attempts)
{
    std::set<std::string> names;
    for (Attempt const& attempt : attempts) {
        for (Verdict const& verdict : attempt.verdicts)
            names.insert(verdict.judge);
        for (std::string const& other : attempt.others)
            if (is_judge(other))
                names.insert(other);
    }
    return names;
}

// To the end, flaw and fix: chaos may break what nobody had promised, with the fix as well.
std::vector<std::string> killers(FoundExhibit const& found, std::uint64_t seed, Watch& watch)
{
    Visit const visit = visit_exhibit(found, {seed, 1, false, 1, 1}, watch, [] {});
    std::set<std::string> const innocent = speakers(visit.fixed);
    std::vector<std::string> names;
    for (std::string const& name : speakers(visit.flawed))
        if (!innocent.contains(name))
            names.push_back(name);
    return names;
}

// The first catch of a match is held against the fix; those after it are taken for the same.
bool is_caught(Match& match, std::uint64_t seed, Watch& watch)
{
    if (!match.killers.empty())
        return true;
    std::vector<std::string> names = killers(match.found, seed, watch);
    std::vector<std::string> const& judges = match.found.exhibit.judges;
    if (std::any_of(judges.begin(), judges.end(), [&](std::string const& judge) {
            return std::binary_search(names.begin(), names.end(), judge);
        }))
        match.killers = std::move(names);
    return !match.killers.empty();
}

Start search_from(Match& match, std::uint64_t first, std::uint64_t seeds, Watch& watch)
{
    Start start;
    while (start.seeds < seeds && !start.caught && !watch.interrupted) {
        Visit const visit = visit_exhibit(
            match.found, {first + start.seeds, seeds - start.seeds, true, 0, 1}, watch, [] {});
        start.seeds += visit.flawed.size();
        start.cpu_us += visit.cpu_us_with_flaw();
        if (Attempt const* broken = visit.broken())
            start.error = fmt::format("seed {}: {}", broken->seed, broken->error);
        Attempt const* const caught = visit.first_catch();
        if (caught == nullptr)
            break;
        start.seed = caught->seed;
        start.caught = is_caught(match, caught->seed, watch);
    }
    return start;
}

}  // namespace

std::string_view to_string(Search search)
{
    switch (search) {
    case Search::story:
        return "story";
    case Search::uniform:
        return "uniform";
    case Search::swarm:
        return "swarm";
    case Search::priorities:
        return "priorities";
    case Search::triggers:
        return "triggers";
    }
    return {};
}

Start const* Match::median() const
{
    std::vector<Start const*> order;
    for (Start const& start : starts)
        order.push_back(&start);
    std::stable_sort(order.begin(), order.end(), [](Start const* a, Start const* b) {
        return a->caught != b->caught ? a->caught : a->seeds < b->seeds;
    });
    return order.empty() ? nullptr : order[order.size() / 2];
}

Match play(FoundExhibit const& found, Search search, TournamentPlan const& plan, Watch& watch)
{
    Match match{found, search, {}, {}};
    std::optional<FoundExhibit> const changed = searched(found, search);
    if (!changed)
        return match;
    match.found = *changed;
    for (std::uint64_t start = 0; start < plan.starts && !watch.interrupted; ++start)
        match.starts.push_back(
            search_from(match, found.first_seed + start * plan.seeds, plan.seeds, watch));
    return match;
}

}  // namespace odradek::cli
