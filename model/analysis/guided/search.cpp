#include "model/analysis/guided/search.h"

#include <algorithm>
#include <map>
#include <set>

#include "model/analysis/guided/branch.h"
#include "model/base/observations/controller.h"
#include "model/cluster/findings/finding_list.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka::guided {

using namespace sim::literals;

namespace {

std::vector<std::string> failures_of(RunResult const& result)
{
    std::set<std::string> names;
    for (Finding const& finding : result.findings)
        if (fails_run(finding) && !finding.is_measured())
            names.insert(finding.name);
    return {names.begin(), names.end()};
}

}  // namespace

struct Search::State {
    Scenario searched;
    Random random;
    Cluster root;
    Window window{};
    DataLossLimit limit{};
    bool has_begun{false};
    Experience experience{};
    std::vector<std::string> baseline_failures{};
    std::set<std::string> created_topics{};
    std::set<std::uint64_t> signals{};
    std::map<sim::Instant, Cluster> snapshots{};  // Copies of the baseline run, by time.
    std::uint64_t snapshot_events{0};
    std::uint64_t events{0};

    void keep_snapshot(Cluster const& cluster);
    void learn_from_baseline(Branch& branch, Trial const& trial);
    bool run(Branch& branch, Trial& trial);
};

// The number of events stands in for the size of a snapshot.
void Search::State::keep_snapshot(Cluster const& cluster)
{
    constexpr std::size_t max_count = 128;
    constexpr std::uint64_t max_events = 3'000'000;
    if (snapshots.size() < max_count && snapshot_events < max_events &&
        snapshots.try_emplace(cluster.now(), cluster).second)
        snapshot_events += cluster.events_handled();
}

void Search::State::learn_from_baseline(Branch& branch, Trial const& trial)
{
    limit = DataLossLimit(branch.cluster());
    baseline_failures = trial.failures;
    experience.baseline_events = branch.baseline_events();
    for (Deed const& applied : branch.cluster().deeds())
        experience.baseline_events.add_step(applied.at);
    experience.baseline_events.restrict_to(window.from, window.until);
}

bool Search::State::run(Branch& branch, Trial& trial)
{
    constexpr std::uint64_t events_worth_a_snapshot = 1500;
    Cluster& cluster = branch.cluster();
    std::uint64_t const restored = cluster.events_handled();
    if (!has_begun)  // An earlier fault would only keep the scenario's topics from being created.
        cluster.listen_to_facts([this](check::Fact const& fact) {
            if (auto const* const created = get_if<TopicCreated>(&fact.is))
                for (Topic const& topic : searched.topics)
                    if (topic.name == created->name && created_topics.insert(topic.name).second)
                        window.from = std::clamp(fact.time + 500_ms, window.from, window.until);
        });
    if (!branch.run_to_start())
        return false;
    if (cluster.events_handled() >= restored + events_worth_a_snapshot)
        keep_snapshot(cluster);
    if (!branch.finish())
        return false;
    trial.ended_early = branch.ended_early();
    trial.result = branch.result();
    trial.failures = failures_of(trial.result);
    if (!has_begun)
        learn_from_baseline(branch, trial);
    ++experience.runs;
    if (!std::ranges::includes(baseline_failures, trial.failures))
        ++experience.failed_runs;
    for (auto const& [signal, count] : branch.occurrences())
        signals.insert(signal);
    return true;
}

Search::Search(Scenario const& scenario, std::uint64_t seed)
    : state_(new State{scenario, Random(sim::mix64(seed)),
                       Cluster(std::make_shared<Scenario>(scenario_of(scenario, seed, {})), seed)})
{
    Window& window = state_->window;
    window.until = sim::Instant{} + scenario.run.duration;
    if (scenario.chaos) {
        window.until = std::min(window.until, sim::Instant{} + scenario.chaos->until);
        window.from = std::min(window.until, sim::Instant{} + scenario.chaos->from);
    }
}

Search::~Search() = default;

std::optional<Trial> Search::next(std::function<bool()> const& stop)
{
    State& state = *state_;
    Plan const plan = state.has_begun
                          ? draw_plan(state.searched, state.window, state.experience, state.random)
                          : Plan{.start = state.window.from};
    auto const later = state.snapshots.lower_bound(plan.start);
    Branch branch({state.searched, state.window, state.limit, state.random, stop}, plan,
                  later == state.snapshots.begin() ? state.root : std::prev(later)->second);
    Trial trial;
    try {
        if (!state.run(branch, trial))
            return std::nullopt;
    } catch (std::exception const& error) {
        auto const* const assertion = dynamic_cast<sim::BrokenLaw const*>(&error);
        trial.error = assertion != nullptr ? sim::to_string(*assertion) : error.what();
        trial.failures = {trial.error.substr(0, trial.error.find('\n'))};
    }
    state.has_begun = true;
    state.events += branch.event_count();
    for (Move const& move : branch.moves())
        trial.steps.push_back(move.step());
    return trial;
}

std::size_t Search::state_count() const { return state_->signals.size(); }
std::uint64_t Search::event_count() const { return state_->events; }

Scenario scenario_of(Scenario const& searched, std::uint64_t seed, std::vector<Step> const& steps)
{
    Scenario scenario = searched;
    scenario.run.seed = seed;
    scenario.run.seeds = 1;
    scenario.variant.clear();
    scenario.exhibits.clear();
    scenario.storage.moves_added_later = uses_replica_moves(scenario);
    scenario.chaos.reset();
    scenario.timeline.insert(scenario.timeline.end(), steps.begin(), steps.end());
    for (Require const& required : std::exchange(scenario.expect.require, {}))
        scenario.expect.allow.push_back(
            {required.violation, {}, required.topic, "the searched scenario requires it"});
    // A refused step makes a run inconclusive. Allow it, so that the scenario passes once its bug
    // is fixed.
    if (std::ranges::any_of(steps, is_operator_action, &Step::action))
        scenario.expect.allow.push_back(
            {"step-refused", {}, {}, "an operator action can fail during a fault"});
    return scenario;
}

}  // namespace odradek::kafka::guided
