#include "tools/cli/explore/search/quorum_races.h"

#include <algorithm>
#include <atomic>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/cli/explore/search/confirmation.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

// A voter without the committed metadata wins about one hazardous election in sixteen.
constexpr std::size_t race_samples = 32;
constexpr std::size_t hazardous_race_samples = 256;

// The winner depends on the phases of the voters' reconnection timers, which a seed hardly changes.
Faults race_timing(Faults faults, std::size_t sample)
{
    Fault const& lag = faults.front();
    if (Fault& loss = faults.back(); loss.moment.kind == Moment::Kind::midway) {
        auto const index = static_cast<std::int64_t>(sample);
        // A step near the golden ratio spreads any number of samples evenly.
        loss.at = lag.at + lag.duration * (1 + (87 + 61 * index) % 99) / 100;
        loss.duration = lag.end() - loss.at + 500_ms * (index % 4);
    }
    return faults;
}

bool allows_lost_metadata(kafka::Expect const& expect)
{
    return std::ranges::count(expect.allow_causes, "metadata-quorum-data-lost",
                              &kafka::Allow::cause) != 0;
}

struct VoterGroup {
    std::string name;  // Of a rack, or of a server without one.
    ServerSet voters;
};

// The voters that one fault can hit together; the largest group comes first.
std::vector<VoterGroup> voter_groups(FaultSpace const& space)
{
    std::map<std::string, ServerSet> places;
    for (std::size_t i = 0; i < space.servers.size(); ++i)
        if (Server const& server = space.servers[i]; server.voter)
            places[server.rack.empty() ? server.selector : "rack " + server.rack].push_back(i);
    std::vector<VoterGroup> groups;
    groups.reserve(places.size());
    for (auto const& [name, voters] : places)
        groups.push_back({name, voters});
    std::ranges::stable_sort(groups, std::greater{},
                             [](VoterGroup const& group) { return group.voters.size(); });
    return groups;
}

// A voter that is cut off keeps asking for votes, which makes it the likeliest winner.
std::optional<FaultKind> lagging_kind(FaultSpace const& space)
{
    using enum FaultKind;
    for (FaultKind const kind : {network_cut, pause, crash, power_loss})
        if (std::ranges::count(space.kinds, kind) != 0)
            return kind;
    return {};
}

Fault fault_of_voters(FaultKind kind, VoterGroup const& group, FaultSpace const& space)
{
    Fault fault;
    fault.kind = kind;
    fault.targets = group.voters;
    fault.target_text = group.voters.size() == 1
                            ? space.servers[group.voters[0]].selector + " (voter)"
                            : "each voter in " + group.name;
    for (std::size_t i = 0; is_cut(kind) && i < space.servers.size(); ++i)
        if (std::ranges::count(group.voters, i) == 0)
            fault.cut_from.push_back(i);
    return fault;
}

}  // namespace

void check_quorum_placement(Exploration& all)
{
    FaultSpace const& space = all.context.space;
    if (std::ranges::count(space.kinds, FaultKind::lost_disk) == 0)
        return;
    for (VoterGroup const& group : voter_groups(space))
        if (group.voters.size() >= space.quorum_majority())
            all.gaps.push_back(fmt::format(
                "one fault can lose data: {} has a majority of the metadata quorum's disks; {}, or "
                "omit lost-disk from --kinds",
                group.name, space.quorum_majority() == 1 ? "add voters" : "spread the quorum"));
}

// A minority lags, the voters that complete a majority lose their disks, and all return together.
Faults quorum_race(FaultSpace const& space, unsigned max_faults, sim::Instant start)
{
    if (std::ranges::count(space.kinds, FaultKind::lost_disk) == 0 || space.quorum_majority() == 1)
        return {};
    Faults faults;
    std::size_t voters = 0;
    for (VoterGroup const& group : voter_groups(space)) {
        voters += group.voters.size();
        bool const is_last = voters >= space.quorum_majority();
        std::optional<FaultKind> const kind = is_last ? FaultKind::lost_disk : lagging_kind(space);
        if (!kind || faults.size() == max_faults)
            return {};
        Fault fault = fault_of_voters(*kind, group, space);
        fault.at = start;
        if (faults.empty()) {
            fault.moment.kind = Moment::Kind::steady;
        } else if (is_last) {
            fault.moment.kind = Moment::Kind::midway;
            fault.at = start + space.duration / 2;
        }
        fault.duration = start + space.duration - fault.at;
        faults.push_back(std::move(fault));
        if (is_last)
            break;
    }
    return faults;
}

RaceResult run_race(Subject const& reduced, Faults const& faults, Context const& context)
{
    RaceResult race;
    std::vector<RunRecord> runs(hazardous_race_samples);
    std::vector<std::atomic<bool>> hazards(runs.size());
    std::atomic<bool> stop{false};
    auto const work = [&](std::size_t i) {
        kafka::Scenario scenario = context.branch_scenario(reduced, race_timing(faults, i));
        scenario.run.seed = scenario.run.seed.value_or(1) + i;
        Trial trial{reduced, std::move(scenario), context};
        runs[i] = trial.finish();
        hazards[i] = trial.has_uninformed_vote();
    };
    auto const done = [&](std::size_t i) {
        if (stop)
            return;
        RunRecord const& run = runs[i];
        ++race.coverage.runs;
        race.seed = run.seed;
        race.faults = race_timing(faults, i);
        race.is_hazardous = race.is_hazardous || hazards[i];
        add_accepted(race.coverage.accepted, accepted_in(run));
        std::vector<Symptom> const symptoms = symptoms_of(run, {reduced.topic}, context.outage);
        if (auto const failure = std::ranges::find_if(symptoms, &Symptom::fails);
            failure != symptoms.end())
            race.failure = *failure;
        else if (race.coverage.gap.empty())
            race.coverage.gap = inconclusive_reason(run);
        stop = race.failure || (i + 1 >= race_samples && !race.is_hazardous) ||
               race.coverage.accepted.contains("metadata-quorum-data-lost") ||
               std::ranges::count(run.result.violations, "metadata-committed-kept",
                                  &kafka::check::Violation::name) != 0;
    };
    context.runner->run_until(stop, runs.size(), work, done, [&] {
        context.progress(fmt::format("elections of the quorum: {} runs", race.coverage.runs));
    });
    return race;
}

void search_quorum_races(Exploration& all)
{
    Context const& context = all.context;
    if (all.classes.empty() ||
        (std::ranges::any_of(all.findings, &Finding::is_failure) && !context.keep_going))
        return;
    Subject const& reduced = all.classes.front().reduced;
    Faults const faults = quorum_race(context.space, context.max_faults, reduced.start);
    if (faults.empty())
        return;
    RaceResult const race = run_race(reduced, faults, context);
    all.race_runs = race.coverage.runs;
    add_accepted(all.accepted, race.coverage.accepted);
    if (!race.failure) {
        if (race.is_hazardous && !allows_lost_metadata(reduced.scenario.expect))
            all.gaps.emplace_back(
                "a voter votes after it has lost its disk, so it can elect one that lags; set "
                "kraft.version=1, or allow the cause metadata-quorum-data-lost");
        if (!race.coverage.gap.empty())
            all.gaps.push_back("a run with faults of the quorum is inconclusive: " +
                               race.coverage.gap);
        return;
    }
    Finding& finding = all.findings.emplace_back();
    finding.symptom = finding.reduced_symptom = *race.failure;
    finding.faults = finding.reduced_faults = race.faults;
    finding.reduced = with_faults(reduced.scenario, race.faults, context.space);
    finding.reduced.run.seed = race.seed;
    for (std::size_t i = 0; i < (finding.symptom.loses_metadata() ? all.classes.size() : 1); ++i)
        finding.classes.insert(i);
    confirm_with_other_timings(
        finding, [&](std::size_t i) { return race_timing(faults, i); }, all);
}

}  // namespace odradek::cli::explore
