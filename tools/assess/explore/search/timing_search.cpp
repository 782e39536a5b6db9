#include "tools/assess/explore/search/timing_search.h"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "model/base/observations/any.h"
#include "sim/random/words.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

// These numbers of runs are our choices, which weigh the chance of finding a race against the CPU
// time. They prove nothing about rarer races.
constexpr std::size_t timings_per_pattern = 2;
// Shared by the patterns that provoke a near miss. The rarer one needs more.
constexpr std::array provoking_runs{std::pair{NearMiss::uninformed_vote, 64U},
                                    std::pair{NearMiss::healthy_replica_left, 256U}};
constexpr std::size_t runs_per_near_miss = 256;  // After it has occurred.
constexpr std::uint64_t election_seeds = 48;
constexpr std::uint64_t shared_fault_seeds = 192;  // If one fault can hit a voter and a replica.
constexpr std::size_t timings_for_remedy = 32;

std::uint64_t seeds_needed(Context const& context)
{
    if (auto const loss = loss_of_quorum(context.space);
        context.max_faults == 1 && (!loss || loss->targets.size() == 1))
        return 1;
    // One fault can then damage a replica and force an election, which goes wrong with few seeds.
    bool const has_voters_with_brokers =
        std::ranges::any_of(context.space.servers, [](Server const& server) {
            return server.voter && (server.broker >= 0 || !server.rack.empty());
        });
    return has_voters_with_brokers ? shared_fault_seeds : election_seeds;
}

ControllerSeeds controller_seeds(Subject subject, Context const& context)
{
    FaultSpace const& space = context.space;
    std::size_t const leader = space.index_of_broker(subject.replicas.front());
    bool const can_lead_both = subject.scenario.cluster.zookeeper || space.servers[leader].voter;
    std::uint64_t const first = subject.scenario.run.seed.value_or(1);
    std::uint64_t const wanted = seeds_needed(context);
    ControllerSeeds seeds;
    for (std::uint64_t i = 0;
         i < (can_lead_both && !seeds.contains(leader) ? max_candidate_seeds : wanted); ++i) {
        subject.scenario.run.seed = first + i;
        seeds[initial_controller(subject, context)].push_back(first + i);
    }
    return seeds;
}

class TimingSearch {
public:
    TimingSearch(Subject const& reduced, Context const& context, TimingVisitor visit)
        : subject_(reduced), context_(context), visit_(std::move(visit))
    {
    }

    TimingResult run(std::vector<Pattern> patterns, std::size_t timings, std::uint64_t max_events)
    {
        for (Pattern& pattern : patterns)
            if (calibrate(pattern, subject_, context_))
                candidates_.push_back({std::move(pattern)});
        run_plan(first_plan(timings), max_events / 4 * 3);
        constexpr std::size_t batch = 8;
        for (std::size_t runs = 0; runs < runs_per_near_miss; runs += batch)
            for (auto const& kind : provoking_runs)
                if (auto const best = most_promising(kind.first))
                    run_plan(std::vector(batch, *best), max_events);
        result_.risks_metadata = most_promising(NearMiss::uninformed_vote).has_value();
        return result_;
    }

private:
    struct Candidate {
        Pattern pattern;
        std::size_t runs{0};
        std::map<NearMiss, std::size_t> near_misses{};
    };

    // Combinations are shuffled, so that a budget does not exclude a whole kind of fault.
    std::vector<std::size_t> first_plan(std::size_t timings) const
    {
        std::vector<std::size_t> plan;
        std::vector<std::size_t> combinations;
        for (std::size_t i = 0; i < candidates_.size(); ++i)
            if (candidates_[i].pattern.faults.size() == 1)
                plan.insert(plan.end(), detection_timings, i);
            else
                combinations.push_back(i);
        std::ranges::sort(combinations, {}, sim::mix64);
        for (auto const& [miss, runs] : provoking_runs) {
            std::vector<std::size_t> provoking;
            for (std::size_t const i : combinations)
                if (provokes(miss, candidates_[i].pattern, subject_.replicas, context_.space))
                    provoking.push_back(i);
            for (std::size_t i = 0; i < runs && !provoking.empty(); ++i)
                plan.push_back(provoking[i % provoking.size()]);
        }
        for (std::size_t i = 0; i < timings; ++i)
            plan.insert(plan.end(), combinations.begin(), combinations.end());
        return plan;
    }

    // Gives each candidate runs in proportion to its rate of near misses, until one is a loss.
    std::optional<std::size_t> most_promising(NearMiss miss) const
    {
        std::optional<std::size_t> best;
        std::size_t best_score = 0;
        for (std::size_t i = 0; i < candidates_.size() && !losses_.contains(miss); ++i) {
            Candidate const& each = candidates_[i];
            if (!each.near_misses.contains(miss) || each.pattern.aim == Aim::ends_when_detected)
                continue;
            std::size_t const score = 1'000'000 * each.near_misses.at(miss) / each.runs / each.runs;
            if (score > best_score)
                std::tie(best, best_score) = std::pair{i, score};
        }
        return best;
    }

    // Runs the next timing of each listed candidate.
    void run_plan(std::vector<std::size_t> const& plan, std::uint64_t max_events)
    {
        if (is_ended_ || events_ >= max_events)
            return;
        std::vector<Sample> samples;
        std::vector<std::size_t> numbers;
        for (std::size_t const index : plan) {
            Candidate const& each = candidates_[index];
            numbers.push_back(planned_++);
            samples.push_back(
                {aimed_timing(each.pattern, numbers.back(), subject_.start, context_.space),
                 each.pattern.seed_of(numbers.back())});
        }
        run_samples(subject_, std::move(samples), context_,
                    [&](std::size_t i, Sample const& sample) {
                        record(candidates_[plan[i]], numbers[i], sample);
                        return !is_ended_ && events_ < max_events;
                    });
    }

    void record(Candidate& candidate, std::size_t number, Sample const& sample)
    {
        ++result_.runs;
        ++candidate.runs;
        events_ += sample.events;
        add_accepted(result_.accepted, sample.accepted);
        for (NearMiss const miss : sample.near_misses)
            ++candidate.near_misses[miss];
        bool const has_failed = std::ranges::any_of(sample.symptoms, breaks_guarantee);
        if (has_failed || !sample.near_misses.empty())
            candidate.pattern.critical_seed = sample.seed;
        losses_.insert(sample.losses.begin(), sample.losses.end());
        for (kafka::Finding const& symptom : sample.symptoms)
            if (breaks_guarantee(symptom) && !is_ended_)
                is_ended_ = !visit_({candidate.pattern, number}, sample.faults, symptom);
        if (!sample.gap.empty() && result_.gap.empty() && sample.losses.empty() && !has_failed) {
            result_.gap = sample.gap;
            for (Fault const& fault : sample.faults)
                result_.gap += "; " + fault_text(fault);
        }
    }

    Subject const& subject_;
    Context const& context_;
    TimingVisitor visit_;
    std::vector<Candidate> candidates_;
    std::set<NearMiss> losses_;
    std::size_t planned_{0};
    std::uint64_t events_{0};
    bool is_ended_{false};
    TimingResult result_;
};

}  // namespace

std::vector<std::size_t> classes_with_races(std::vector<PartitionClass> const& classes)
{
    std::vector<std::size_t> order;
    for (std::size_t i = 0; i < classes.size(); ++i)
        if (!classes[i].is_internal())
            order.push_back(i);
    std::ranges::stable_sort(order, std::greater{}, [&](std::size_t i) {
        return std::tuple{classes[i].full.replicas.size() > 1, !classes[i].assumes_producer,
                          classes[i].partitions};
    });
    std::set<ClassSettings> known;
    std::vector<std::size_t> chosen;
    for (std::size_t const i : order)  // An unreplicated partition shows only races of the quorum.
        if ((chosen.empty() || classes[i].full.replicas.size() > 1) &&
            known.insert(classes[i].settings).second)
            chosen.push_back(i);
    return chosen;
}

TimingResult search_timings(Subject const& reduced, Context const& context,
                            TimingVisitor const& visit, std::uint64_t max_events)
{
    if (std::ranges::none_of(context.space.kinds, destroys_data))
        return {};
    ControllerSeeds const seeds = controller_seeds(reduced, context);
    TimingResult result = TimingSearch{reduced, context, visit}.run(
        race_patterns(reduced.replicas, seeds, context.max_faults, context.space),
        timings_per_pattern, max_events);
    if (reduced.scenario.cluster.zookeeper && reduced.replicas.size() > 1 &&
        !seeds.contains(context.space.index_of_broker(reduced.replicas.front())))
        result.gap = "no seed lets the controller lead the partition";
    return result;
}

bool has_race(Pattern const& pattern, kafka::Finding const& symptom, Subject const& reduced,
              Context const& context)
{
    bool is_found = false;
    auto const visit = [&](RaceTiming const&, Faults const&, kafka::Finding const& other) {
        is_found = repeats(other, symptom) || category_of(other) == Category::loss;
        return !is_found;
    };
    TimingResult const result =
        TimingSearch{reduced, context, visit}.run({pattern}, timings_for_remedy, UINT64_MAX);
    return is_found || (result.risks_metadata && loses_metadata(symptom));
}

std::optional<std::size_t> initial_controller(Subject const& subject, Context const& context)
{
    Trial trial{subject, subject.scenario, context};
    trial.advance_to(subject.start);
    return active_controller(trial.cluster());
}

bool calibrate(Pattern& pattern, Subject const& subject, Context const& context)
{
    if (pattern.aim != Aim::ends_when_detected)
        return true;
    FaultSpace const& space = context.space;
    Fault& fault = pattern.faults.front();
    fault.at = subject.start;
    fault.duration = space.longest_duration;
    kafka::Cluster cluster{
        std::make_shared<kafka::Scenario const>(with_faults(subject.scenario, {fault}, space)),
        pattern.seed_of(0)};
    std::optional<sim::Instant> detection;
    std::optional<sim::Instant> registration;
    cluster.listen_to_facts([&](kafka::check::Fact const& fact) {
        // The expiry of the broker's session is the first change of the metadata.
        if (!detection && fact.time > fault.at + 1_s &&
            (holds_alternative<kafka::ZnodesCommitted>(fact.is) ||
             holds_alternative<kafka::BrokerFenced>(fact.is)))
            detection = fact.time;
        if (auto const* const broker = get_if<kafka::BrokerRegistered>(&fact.is);
            broker != nullptr && fact.time > fault.end() &&
            broker->broker.value == space.servers[fault.targets.front()].broker)
            registration = fact.time;
    });
    while (!registration && cluster.step())
        context.check_budget();
    ++context.cost->runs;
    context.count_events(cluster.events_handled());
    if (!detection || !registration || *detection >= fault.end())
        return false;
    fault.duration = 1_ms * ((*detection - fault.at) - (*registration - fault.end())).ms();
    return fault.duration > 0_s;
}

}  // namespace odradek::cli::explore
