#include "model/analysis/guided/search.h"

#include <deque>
#include <set>

#include "model/analysis/guided/branch.h"
#include "model/base/observations/controller.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka::guided {

using namespace sim::literals;

namespace {

std::vector<std::string> failures_of(RunResult const& result)
{
    std::set<std::string> names;
    for (std::size_t i = 0; i < result.violations.size(); ++i)
        if (!result.expected[i])
            names.insert(result.violations[i].name);
    for (ExpectationResult const& expectation : result.expectations)
        if (!expectation.held && expectation.kind != ExpectationResult::Kind::sometimes)
            names.insert(expectation.name);
    return {names.begin(), names.end()};
}

sim::Instant first_violation_time(RunResult const& result)
{
    sim::Instant first = sim::Instant::never();
    for (std::size_t i = 0; i < result.violations.size(); ++i)
        if (!result.expected[i])
            first = std::min(first, result.violations[i].time);
    return first;
}

}  // namespace

struct Search::State {
    Scenario searched;
    Guidance guidance;
    Random random;
    Cluster root;
    Window window{};
    DataLossLimit limit{};
    bool has_begun{false};
    std::set<std::string> created_topics{};
    Archive archive{};
    std::shared_ptr<Path> trunk{std::make_shared<Path>()};  // The parent of fresh starts.
    std::deque<std::shared_ptr<Cluster const>> snapshots{};
    std::uint64_t snapshot_events{0};

    Plan next_plan();
    std::shared_ptr<Cluster const> keep_snapshot(Cluster const& cluster);
    bool run(Branch& branch, Plan const& plan, Trial& trial);
};

Plan Search::State::next_plan()
{
    constexpr std::uint64_t fresh_start_percent = 30;
    if (!has_begun)
        return {.branch = window.from};
    if (guidance == Guidance::off || archive.state_count() == 0 ||
        random.percent(fresh_start_percent))
        return fresh_plan(searched, window, random);
    Visit const visit = archive.choose(random);
    return branch_plan(visit, searched, window, random);
}

// The number of events stands in for the size of a snapshot. An evicted one is replayed instead.
std::shared_ptr<Cluster const> Search::State::keep_snapshot(Cluster const& cluster)
{
    constexpr std::size_t max_count = 128;
    constexpr std::uint64_t max_events = 3'000'000;
    while (snapshots.size() >= max_count || snapshot_events > max_events) {
        snapshot_events -= snapshots.front()->events_handled();
        snapshots.pop_front();
    }
    snapshot_events += cluster.events_handled();
    return snapshots.emplace_back(std::make_shared<Cluster const>(cluster));
}

bool Search::State::run(Branch& branch, Plan const& plan, Trial& trial)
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
    if (!branch.replay_prefix())
        return false;
    if (cluster.events_handled() >= restored + events_worth_a_snapshot) {
        branch.path().snapshots.emplace_back(keep_snapshot(cluster));
        if (plan.divergence == plan.branch)
            plan.parent->snapshots.push_back(branch.path().snapshots.back());
    }
    if (!branch.finish())
        return false;
    trial.ended_early = branch.ended_early();
    trial.result = branch.result();
    if (!has_begun)
        limit = DataLossLimit(cluster);
    trial.failures = failures_of(trial.result);
    // A branch from after a violation would only repeat it.
    sim::Instant const violated = first_violation_time(trial.result);
    std::erase_if(branch.visits(), [&](Visit const& visit) {
        return visit.time < window.from || visit.time >= violated;
    });
    archive.add_run(branch.visits(), random);
    return true;
}

Search::Search(Scenario const& scenario, std::uint64_t seed, Guidance guidance)
    : state_(new State{scenario, guidance, Random(sim::mix64(seed)),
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
    Plan plan = state.next_plan();
    if (!plan.parent)
        plan.parent = state.trunk;
    std::erase_if(plan.parent->snapshots, [](auto const& one) { return one.expired(); });
    std::vector<std::weak_ptr<Cluster const>> shared;
    Cluster const* start = &state.root;
    for (auto const& candidate : plan.parent->snapshots)
        if (auto const snapshot = candidate.lock(); snapshot->now() < plan.divergence) {
            shared.push_back(candidate);
            if (snapshot->now() > start->now())
                start = snapshot.get();
        }
    Branch branch({state.searched, state.window, state.limit, state.archive, state.random, stop},
                  plan, *start);
    branch.path().snapshots = std::move(shared);
    Trial trial;
    try {
        if (!state.run(branch, plan, trial))
            return std::nullopt;
    } catch (std::exception const& error) {
        auto const* const assertion = dynamic_cast<sim::BrokenLaw const*>(&error);
        trial.error = assertion != nullptr ? sim::to_string(*assertion) : error.what();
        trial.failures = {trial.error.substr(0, trial.error.find('\n'))};
    }
    state.has_begun = true;
    for (Move const& move : branch.path().moves)
        trial.steps.push_back(move.step());
    return trial;
}

std::size_t Search::state_count() const { return state_->archive.state_count(); }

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
    // Otherwise a finding could stay inconclusive after its bug is fixed.
    if (std::ranges::any_of(steps, is_operator_action, &Step::action))
        scenario.expect.allow.push_back(
            {"step-refused", {}, {}, "an operator action can fail during a fault"});
    return scenario;
}

}  // namespace odradek::kafka::guided
