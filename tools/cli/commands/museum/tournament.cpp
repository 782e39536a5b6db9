#include "tools/cli/commands/museum/tournament.h"

#include <algorithm>
#include <optional>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/analysis/guided/search.h"
#include "model/base/catalog/vocabulary.h"
#include "model/scenario/reader.h"
#include "model/scenario/verbs.h"
#include "tools/cli/commands/museum/museum.h"
#include "tools/cli/host/cpu_time.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

// What of a timeline stays when the faults are drawn: operators and applications.
bool breaks_something(kafka::Verb verb)
{
    using Is = kafka::Verb;
    constexpr std::array kept{Is::bounce, Is::drop_request, Is::drop_response, Is::remote_store};
    return verb == Is::resume || verb == Is::heal ||
           (verb_row(verb).has(kafka::VerbRow::fault) && std::ranges::count(kept, verb) == 0);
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
    case Search::guided:
    case Search::unguided:
        return R"({"profile":"none"})";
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

std::set<std::string> failed_checks(Attempt const& attempt)
{
    std::set<std::string> names;
    for (Verdict const& verdict : attempt.verdicts)
        names.insert(verdict.judge);
    for (std::string const& other : attempt.others)
        if (is_judge(other))
            names.insert(other);
    return names;
}

// One start of a match. All strategies have the same limits and the same control.
class Contestant {
public:
    Contestant(Match& match, TournamentPlan const& plan, Watch& watch)
        : match_(match),
          plan_(plan),
          watch_(watch),
          flawed_(read_exhibit(match.found, false)),
          fixed_(read_exhibit(match.found, true)),
          log_(match.found.exhibit)
    {
    }

    Start search(std::uint64_t first_seed)
    {
        if (is_guided(match_.search))
            for (std::uint64_t seed = first_seed; !must_stop(); ++seed)
                search_with_moves(seed);
        else
            search_seeds(first_seed);
        start_.cpu_us = used_us();
        if (plan_.explains_misses && is_guided(match_.search) && !start_.caught) {
            start_.miss = log_.miss_reason(*fixed_, watch_.interrupted);
            start_.runs_with_hits = log_.runs_with_hits();
        }
        return start_;
    }

private:
    using ScenarioPointer = std::shared_ptr<kafka::Scenario const>;

    std::int64_t used_us() const { return thread_cpu_us() - begun_us_; }

    bool must_stop() const
    {
        return start_.caught || start_.seeds >= plan_.seeds || watch_.interrupted ||
               (plan_.budget_events && start_.events >= *plan_.budget_events) ||
               (plan_.budget_us && used_us() >= *plan_.budget_us);
    }

    void search_seeds(std::uint64_t first_seed)
    {
        while (!must_stop()) {
            start_.seed = first_seed + start_.seeds++;
            start_.repeat = fmt::format("{} --seed {}", match_.found.command(), start_.seed);
            CrashNote const note("repeat: " + start_.repeat);
            if (run(flawed_, match_.found.exhibit.judges).caught())
                confirm(flawed_, fixed_);
        }
    }

    void search_with_moves(std::uint64_t seed)
    {
        namespace guided = kafka::guided;
        start_.seed = seed;
        CrashNote const note(fmt::format("repeat: odradek museum tournament {} --strategy {}",
                                         match_.found.exhibit.name, to_string(match_.search)));
        guided::Search search(*flawed_, seed);
        for (auto left = guided::default_runs_per_search; left > 0 && !must_stop(); --left) {
            std::optional<guided::Trial> trial = next_trial(search);
            if (!trial)
                return;
            ++start_.seeds;
            RunRecord const record{.result = std::move(trial->result)};
            if (trial->error.empty() && !attempt_of(match_.found.exhibit, record).caught())
                continue;
            auto const with_steps = [&](ScenarioPointer const& scenario) {
                return std::make_shared<kafka::Scenario const>(
                    guided::scenario_of(*scenario, seed, trial->steps));
            };
            ScenarioPointer const flawed = with_steps(flawed_);
            FoundExhibit repeated = match_.found;
            repeated.set.front() =
                "/timeline=" + Json::parse(kafka::resolved_json(*flawed))["timeline"].dump();
            start_.repeat = fmt::format("{} --seed {}", repeated.command(), seed);
            if (trial->error.empty())
                confirm(flawed, with_steps(fixed_));
            else
                keep_error(trial->error);
        }
    }

    std::optional<kafka::guided::Trial> next_trial(kafka::guided::Search& search)
    {
        kafka::HitCollector hits;
        std::uint64_t const before = search.event_count();
        std::optional<kafka::guided::Trial> trial = search.next([&] { return must_stop(); });
        start_.events += search.event_count() - before;
        if (trial)
            log_.add(start_.seed, *trial, hits.take());
        return trial;
    }

    // Random faults can also fail a check without the bug, so the run must pass it with the fix.
    void confirm(ScenarioPointer const& flawed, ScenarioPointer const& fixed)
    {
        Attempt const control = run(fixed, match_.found.exhibit.judges);
        if (control.caught())
            log_.add_failed_control();
        if (control.caught() || !control.error.empty())
            return;
        Attempt const attempt = run(flawed, {});
        start_.caught = attempt.caught() && !watch_.interrupted;
        if (!start_.caught || !match_.killers.empty())
            return;
        std::set<std::string> const unrelated = failed_checks(control);
        for (std::string const& name : failed_checks(attempt))
            if (!unrelated.contains(name))
                match_.killers.push_back(name);
    }

    Attempt run(ScenarioPointer const& scenario, std::vector<std::string> const& stop_at)
    {
        RunRecord const record = run_one({scenario, start_.seed, {}, {}, false, stop_at}, watch_);
        start_.events += record.result.events;
        if (!record.error.empty())
            keep_error(record.error);
        return attempt_of(match_.found.exhibit, record);
    }

    void keep_error(std::string const& error)
    {
        start_.error = fmt::format("seed {}: {}\n  repeat: {}", start_.seed, error, start_.repeat);
    }

    Match& match_;
    TournamentPlan const& plan_;
    Watch& watch_;
    ScenarioPointer flawed_;
    ScenarioPointer fixed_;
    SearchLog log_;
    std::int64_t begun_us_{thread_cpu_us()};
    Start start_;
};

std::vector<std::string_view> const search_names{"story",    "uniform", "swarm",   "priorities",
                                                 "triggers", "guided",  "unguided"};

}  // namespace

std::string_view to_string(Search search) { return search_names[static_cast<std::size_t>(search)]; }

std::vector<Search> read_searches(std::string const& names)
{
    std::vector<Search> searches;
    std::istringstream list(names + ",");
    for (std::string name; std::getline(list, name, ',');) {
        auto const found = std::find(search_names.begin(), search_names.end(),
                                     choose("--strategy", name, search_names));
        auto const search = static_cast<Search>(found - search_names.begin());
        if (std::count(searches.begin(), searches.end(), search) != 0)
            throw usage_error(fmt::format("--strategy lists {} twice", name), "remove one of them");
        searches.push_back(search);
    }
    return searches;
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
            Contestant(match, plan, watch).search(found.first_seed + start * plan.seeds));
    return match;
}

}  // namespace odradek::cli
