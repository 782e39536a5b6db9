#include "tools/cli/real/comparison/compared_metrics.h"

#include <algorithm>
#include <cstdlib>
#include <string>
#include <utility>
#include <variant>

#include "model/scenario/scenario.h"
#include "tools/cli/real/verdict/checked_invariants.h"

namespace odradek::cli {

namespace {

using Is = RunMetric::Is;

// Merges the metrics of several runs. A new metric is inserted after its predecessor in its run.
class ComparedMetricList {
public:
    void begin_run() { place_ = 0; }
    ComparedMetric& find(RunMetric const& figure)
    {
        auto const same = std::find_if(list_.begin(), list_.end(), [&](ComparedMetric const& each) {
            return each.figure.about == figure.about && each.figure.name == figure.name;
        });
        if (same != list_.end())
            place_ = static_cast<std::size_t>(same - list_.begin());
        else
            list_.insert(list_.begin() + static_cast<std::ptrdiff_t>(place_), {figure});
        return list_[place_++];
    }
    std::vector<ComparedMetric>& list() { return list_; }

private:
    std::vector<ComparedMetric> list_;
    std::size_t place_{0};
};

// The records that `workload` sends in `time`, or that all producers send if it is not a producer
// workload. Producers without a rate are ignored.
std::int64_t records_sent_in(sim::Duration time, kafka::Scenario const& scenario,
                             std::string const& workload)
{
    std::int64_t all = 0;
    for (kafka::Workload const& one : scenario.workloads)
        if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&one.is);
            producer != nullptr && producer->rate) {
            std::int64_t const records =
                one.count * time.ns / producer->rate->per.ns * producer->rate->events;
            if (one.name == workload)
                return records;
            all += records;
        }
    return all;
}

bool has_fixed_input(kafka::Scenario const& scenario)
{
    return std::all_of(scenario.workloads.begin(), scenario.workloads.end(), [](auto const& one) {
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&one.is);
        return producer == nullptr || producer->records;
    });
}

// The delays that server startups add to a real run.
struct Machine {
    std::int64_t longest_start{0};  // The longest server startup after time 0.
    std::int64_t all_starts{0};
    kafka::Scenario const& scenario;

    explicit Machine(RealComparison const& sides) : scenario(*sides.scenario)
    {
        if (sides.real.virtual_time)  // A JVM then starts within the general tolerance.
            return;
        for (ServerStart const& start : sides.real.starts) {
            longest_start = std::max(longest_start, start.took.ns);
            all_starts += start.took.ns;
        }
    }
};

bool counts_records(RunMetric const& figure)
{
    return figure.is == Is::records || figure.is == Is::final_state;
}

// Real clients do not start and stop at exact times. Even so, neither count may be more than twice
// the other, so zero matches only zero.
bool is_similar_count(RunMetric const& real, std::int64_t simulated, Machine const& machine)
{
    if (real.is == Is::final_state && has_fixed_input(machine.scenario))
        return real.value == simulated;
    std::int64_t const tolerance =
        1 + simulated / 100 +
        records_sent_in(timing_tolerance + sim::Duration{machine.longest_start}, machine.scenario,
                        real.about);
    return real.value == simulated ||
           std::abs(real.value - simulated) <= std::min({tolerance, real.value, simulated});
}

bool is_outside(ComparedMetric const& compared, Machine const& machine)
{
    if (!compared.is_real)
        return false;
    if (!compared.lowest)
        return true;
    RunMetric const& real = compared.figure;
    if (counts_records(real))
        return !is_similar_count(real, std::clamp(real.value, *compared.lowest, *compared.highest),
                                 machine);
    // Widen the range: another seed falls outside the range of twenty seeds one time in ten.
    std::int64_t slack = (*compared.highest - *compared.lowest) / 4;
    std::int64_t startup = 0;
    if (is_time(real.is)) {
        slack += timing_tolerance.ns;
        startup = real.is == Is::time ? machine.longest_start : machine.all_starts;
    }
    return real.value < *compared.lowest - slack ||
           real.value > *compared.highest + slack + startup;
}

// An invariant that was not violated has no metric, and counts as 0 if it was checked. The same
// applies to an error that did not occur.
void fill_in_violation(ComparedMetric& compared, std::size_t seeds)
{
    if (!compared.is_real)
        compared.figure.value = 0;
    compared.judged = compared.is_real || compared.figure.about == about_errors ||
                      is_checked_in_real_runs(compared.figure.name);
    compared.is_real = compared.judged;
    compared.simulated = compared.simulated.value_or(0);
    compared.highest = compared.highest.value_or(0);
    if (compared.seeds < seeds)
        compared.lowest = 0;
}

}  // namespace

std::vector<ComparedMetric> compare_metrics(RealComparison const& sides)
{
    std::vector<SimulatedRun> const& simulated = sides.simulated;
    RealRun const& real = sides.real;
    ComparedMetricList figures;
    for (RunMetric const& figure : run_metrics(real.record, real.without_leader))
        figures.find(figure).is_real = true;
    for (std::size_t i = 0; i < simulated.size(); ++i) {
        SimulatedRun const& run = simulated[i];
        figures.begin_run();
        for (RunMetric const& figure : run_metrics(run.record, run.without_leader)) {
            ComparedMetric& compared = figures.find(figure);
            compared.values.resize(simulated.size());
            compared.values[i] = figure.value;
            if (i == 0)
                compared.simulated = figure.value;
            ++compared.seeds;
            compared.lowest = std::min(compared.lowest.value_or(figure.value), figure.value);
            compared.highest = std::max(compared.highest.value_or(figure.value), figure.value);
        }
    }
    Machine const machine(sides);
    for (ComparedMetric& compared : figures.list()) {
        compared.values.resize(simulated.size());
        if (compared.figure.about == about_violations || compared.figure.about == about_errors)
            fill_in_violation(compared, simulated.size());
        compared.outside = !simulated.empty() && is_outside(compared, machine);
    }
    return std::move(figures.list());
}

SeedMatch match_seeds(RealComparison const& sides)
{
    std::vector<ComparedMetric> const figures = compare_metrics(sides);
    Machine const machine(sides);
    SeedMatch match;
    std::pair<bool, std::size_t> least_distance;
    for (std::size_t i = 0; i < sides.simulated.size(); ++i) {
        std::vector<ComparedMetric> differences;
        for (ComparedMetric const& compared : figures)
            if (compared.is_real && counts_records(compared.figure) &&
                !is_similar_count(compared.figure, compared.values[i], machine))
                differences.push_back(compared);
        bool const has_other_verdict =
            sides.simulated[i].record.outcome != sides.real.record.outcome;
        if (!has_other_verdict && differences.empty())
            ++match.matching;
        std::pair const distance{has_other_verdict, differences.size()};
        if (i == 0 || distance < least_distance) {
            least_distance = distance;
            match.closest = i;
            match.differences = std::move(differences);
        }
    }
    return match;
}

}  // namespace odradek::cli
