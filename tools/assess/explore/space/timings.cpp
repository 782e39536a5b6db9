#include "tools/assess/explore/space/timings.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/random/words.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

constexpr sim::Duration random_start_range = 30_s;  // The period of the page cache's writeback.
constexpr sim::Duration longest_random_gap = 10_s;  // Our choice: above a default session.

// In whole milliseconds.
sim::Duration uniform_time(sim::Words& random, sim::Duration from, sim::Duration to)
{
    from = std::min(from, to);
    auto const range = static_cast<std::uint64_t>((to - from).ms());
    return from + 1_ms * static_cast<std::int64_t>(random.below(range + 1));
}

// The kinds that destroy data, and one that makes a server lag. A cut is preferred, because its
// target keeps competing in elections.
std::vector<FaultKind> racing_kinds(std::vector<FaultKind> const& selected)
{
    using enum FaultKind;
    std::vector<FaultKind> kinds;
    for (FaultKind const kind : {network_cut, pause, crash, power_loss, lost_disk})
        if (std::ranges::count(selected, kind) != 0 && (kinds.empty() || destroys_data(kind)))
            kinds.push_back(kind);
    return kinds;
}

bool hits_quorum_majority(Faults const& faults, FaultSpace const& space)
{
    std::set<std::size_t> voters;
    for (Fault const& fault : faults)
        for (std::size_t const server : fault.targets)
            if (space.servers[server].voter)
                voters.insert(server);
    return voters.size() >= space.quorum_majority();
}

class PatternBuilder {
public:
    PatternBuilder(Replicas const& replicas, FaultSpace space)
        : space_(std::move(space)), state_{replicas, replicas.front(), replicas}
    {
        space_.kinds = racing_kinds(space_.kinds);
        space_.prune = false;  // Every voter is a target.
        for (Server& server : space_.servers)
            server.traits = server.voter ? "voter" : "";
        state_.moment.kind = Moment::Kind::steady;
    }

    void select(ControllerSeeds::value_type const& seed)
    {
        std::tie(state_.controller, seeds_) = seed;
    }

    void add_single_faults()
    {
        ServerSet const leader{space_.index_of_broker(state_.leader)};
        for (Fault const& fault : faults_after({}))
            if (destroys_data(fault.kind) && fault.targets == leader && state_.replicas.size() > 1)
                add({fault}, Aim::ends_when_detected);
        if (auto const loss = loss_of_quorum(space_); loss && loss->targets.size() > 1)
            add({*loss}, Aim::anywhere);
    }

    void add_combinations(Faults const& earlier, std::size_t max_faults)
    {
        for (Fault const& fault : widest(faults_after(earlier))) {
            Faults faults = earlier;
            faults.push_back(fault);
            if (!hit_one_log(faults))
                continue;
            bool const is_new_target = std::ranges::none_of(earlier, [&](Fault const& other) {
                return std::ranges::find_first_of(other.targets, fault.targets) !=
                       other.targets.end();
            });
            if (!earlier.empty() && std::ranges::any_of(faults, destroys_data, &Fault::kind)) {
                add(faults, Aim::begins_after_others);
                if (is_new_target)
                    add(faults, Aim::ends_with_others);
            }
            if (faults.size() < max_faults && is_new_target && fault.kind == faults.front().kind &&
                (earlier.empty() || fault.targets > earlier.back().targets))
                add_combinations(faults, max_faults);
        }
    }

    std::vector<Pattern> patterns;

private:
    Faults faults_after(Faults const& earlier) const
    {
        State state = state_;
        state.at = earlier.empty() ? state.at : earlier.back().end();
        Faults faults = next_faults(state, earlier, space_);
        std::erase_if(faults,
                      [&](Fault const& fault) { return fault.duration != space_.duration; });
        return faults;
    }

    std::ptrdiff_t replicas_hit(Fault const& fault) const
    {
        return std::ranges::count_if(fault.targets, [&](std::size_t i) {
            return std::ranges::count(state_.replicas, space_.servers[i].broker) != 0;
        });
    }

    // A rack replaces its servers, unless it leaves no replica or no quorum to race with.
    Faults widest(Faults const& faults) const
    {
        Faults kept;
        for (Fault const& fault : faults)
            if (std::ranges::none_of(faults, [&](Fault const& rack) {
                    return rack.kind == fault.kind && rack.targets != fault.targets &&
                           std::ranges::includes(rack.targets, fault.targets) &&
                           replicas_hit(rack) < std::ssize(state_.replicas) &&
                           !hits_quorum_majority({rack}, space_);
                }))
                kept.push_back(fault);
        return kept;
    }

    bool hit_one_log(Faults const& faults) const
    {
        auto const hits_replica = [&](Fault const& fault) { return replicas_hit(fault) != 0; };
        auto const hits_voter = [&](Fault const& fault) {
            return std::ranges::any_of(fault.targets,
                                       [&](std::size_t i) { return space_.servers[i].voter; });
        };
        return (state_.replicas.size() > 1 && std::ranges::all_of(faults, hits_replica)) ||
               std::ranges::all_of(faults, hits_voter);
    }

    void add(Faults faults, Aim aim)
    {
        for (std::size_t i = 1; i + 1 < faults.size(); ++i)
            faults[i].at = faults.front().at;
        if (known_.emplace(aim, canonical_form(state_, faults, space_)).second)
            patterns.push_back({std::move(faults), aim, state_.controller, seeds_});
    }

    FaultSpace space_;
    State state_;
    std::vector<std::uint64_t> seeds_;
    std::set<std::pair<Aim, std::string>> known_;
};

}  // namespace

std::uint64_t Pattern::seed_of(std::size_t sample) const
{
    if (aim == Aim::ends_when_detected)  // Its duration is measured with one seed.
        return critical_seed.value_or(seeds.front());
    return critical_seed && sample % 2 == 0 ? *critical_seed : seeds[sample % seeds.size()];
}

bool is_exposed_to(NearMiss miss, Faults const& faults, Replicas const& replicas,
                   FaultSpace const& space)
{
    if (miss == NearMiss::uninformed_vote)
        return hits_quorum_majority(faults, space);
    std::set<std::size_t> damaged;
    for (Fault const& fault : faults)
        for (std::size_t const server : fault.targets)
            if (destroys_data(fault.kind) &&
                std::ranges::count(replicas, space.servers[server].broker) != 0)
                damaged.insert(server);
    return damaged.size() > 1;
}

bool provokes(NearMiss miss, Pattern const& pattern, Replicas const& replicas,
              FaultSpace const& space)
{
    Fault const& last = pattern.faults.back();
    return is_exposed_to(miss, pattern.faults, replicas, space) &&
           (miss == NearMiss::uninformed_vote
                ? pattern.aim == Aim::ends_with_others && last.kind == FaultKind::lost_disk
                : pattern.aim == Aim::begins_after_others &&
                      std::ranges::count(last.targets, pattern.controller.value_or(SIZE_MAX)) != 0);
}

std::vector<Pattern> race_patterns(Replicas const& replicas, ControllerSeeds const& seeds,
                                   unsigned max_faults, FaultSpace const& space)
{
    PatternBuilder builder{replicas, space};
    // A failure is hardest to detect if it hits the controller too.
    auto const on_leader = seeds.find(space.index_of_broker(replicas.front()));
    builder.select(on_leader == seeds.end() ? *seeds.begin() : *on_leader);
    builder.add_single_faults();
    std::size_t const useful = std::max<std::size_t>(2, space.quorum_majority());
    for (auto const& seed : seeds) {
        builder.select(seed);
        builder.add_combinations({}, std::min<std::size_t>(max_faults, useful));
    }
    return std::move(builder.patterns);
}

std::optional<Fault> loss_of_quorum(FaultSpace const& space)
{
    std::map<std::string, ServerSet> places;
    for (std::size_t i = 0; i < space.servers.size(); ++i)
        if (Server const& server = space.servers[i]; server.voter)
            places[server.rack.empty() ? server.selector : "each voter in rack " + server.rack]
                .push_back(i);
    for (auto const& [text, voters] : places)
        if (voters.size() >= space.quorum_majority() &&
            std::ranges::count(space.kinds, FaultKind::lost_disk) != 0)
            return Fault{FaultKind::lost_disk, voters, {}, text, {Moment::Kind::steady}, {},
                         space.duration};
    return {};
}

Faults aimed_timing(Pattern const& pattern, std::size_t sample, sim::Instant start,
                    FaultSpace const& space)
{
    Faults faults = pattern.faults;
    Fault& last = faults.back();
    if (pattern.aim == Aim::ends_when_detected) {
        // The error of the measurement and the width of a race both grow with the latency.
        sim::Duration delay = 2_ms;
        for (std::size_t i = 0; i < sample % detection_timings; ++i)
            delay = delay * 3 / 2;
        last.at = start;
        last.duration += delay;
        last.moment.kind = Moment::Kind::until_detected;
        return faults;
    }
    sim::Words random{sim::mix64(sample)};
    // Heartbeats, reconnections and elections take about this long.
    sim::Duration const reaction = std::min(2_s, space.duration);
    start = start + uniform_time(random, 0_s, 2 * reaction);
    bool const is_brief = pattern.aim == Aim::begins_after_others && random.below(8) != 0;
    sim::Duration const duration =
        is_brief ? uniform_time(random, shortest_fault, reaction) : space.duration;
    for (Fault& fault : faults) {
        fault.moment.kind = &fault == faults.data() ? Moment::Kind::steady : Moment::Kind::together;
        fault.at = start;
        fault.duration = duration;
    }
    sim::Instant const near_end = start + duration + uniform_time(random, 1_ms, reaction);
    if (pattern.aim == Aim::begins_after_others) {
        last.moment.kind = Moment::Kind::after_end;
        last.at = near_end;
        last.duration =
            std::min(uniform_time(random, shortest_fault, 4 * space.duration), space.duration);
    } else if (pattern.aim == Aim::ends_with_others) {
        last.moment.kind = Moment::Kind::midway;
        last.at = start + uniform_time(random, reaction, duration);
        last.duration = near_end - last.at;
    }
    return faults;
}

Faults random_timing(Faults faults, std::size_t sample, sim::Instant start, FaultSpace const& space)
{
    sim::Words random{sim::mix64(~sample)};
    sim::Duration range = random_start_range;
    for (Fault& fault : faults) {
        fault.at = start = start + uniform_time(random, 0_s, range);
        fault.duration =
            uniform_time(random, shortest_fault,
                         2 * (is_long(fault.kind) ? space.partial_cut_duration : space.duration));
        range = fault.duration + longest_random_gap;
    }
    return faults;
}

std::string random_timing_text()
{
    return fmt::format("the first fault begins within {}, each other one between the start of the "
                       "previous one and {} after its end, and each lasts up to twice as long as "
                       "above",
                       to_string(random_start_range), to_string(longest_random_gap));
}

}  // namespace odradek::cli::explore
