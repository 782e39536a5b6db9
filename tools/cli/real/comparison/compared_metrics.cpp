#include "tools/cli/real/comparison/compared_metrics.h"

#include <algorithm>
#include <string>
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

// How far a real value may lie below or above the simulated range.
struct Slack {
    std::int64_t below{0};
    std::int64_t above{0};
};

Slack slack_of(ComparedMetric const& compared, Machine const& machine)
{
    switch (compared.figure.is) {
    case Is::count:
        return {};
    case Is::final_state:
        if (has_fixed_input(machine.scenario))
            return {};
        [[fallthrough]];
    case Is::records: {
        // Real clients do not start and stop at exact times, so allow 1%. There is no tolerance if
        // the value is 0 for every seed.
        if (*compared.highest == 0)
            return {};
        std::int64_t const share =
            1 + *compared.highest / 100 +
            records_sent_in(timing_tolerance + sim::Duration{machine.longest_start},
                            machine.scenario, compared.figure.about);
        return {share, share};
    }
    case Is::time:
        return {timing_tolerance.ns, timing_tolerance.ns + machine.longest_start};
    case Is::times:
        return {timing_tolerance.ns, timing_tolerance.ns + machine.all_starts};
    }
    return {};
}

bool is_outside(ComparedMetric const& compared, Machine const& machine)
{
    if (!compared.is_real)
        return false;
    if (!compared.lowest)
        return true;
    // No tolerance covers the difference between a violation and none.
    if (compared.figure.about == about_violations && compared.figure.value == 0)
        return *compared.lowest != 0;
    Slack const slack = slack_of(compared, machine);
    // Widen the range: another seed falls outside the range of twenty seeds one time in ten.
    std::int64_t const chance = (*compared.highest - *compared.lowest) / 4;
    return compared.figure.value < *compared.lowest - chance - slack.below ||
           compared.figure.value > *compared.highest + chance + slack.above;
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
    for (SimulatedRun const& run : simulated) {
        figures.begin_run();
        for (RunMetric const& figure : run_metrics(run.record, run.without_leader)) {
            ComparedMetric& compared = figures.find(figure);
            if (&run == &simulated.front())
                compared.simulated = figure.value;
            ++compared.seeds;
            compared.lowest = std::min(compared.lowest.value_or(figure.value), figure.value);
            compared.highest = std::max(compared.highest.value_or(figure.value), figure.value);
        }
    }
    Machine const machine(sides);
    for (ComparedMetric& compared : figures.list()) {
        if (compared.figure.about == about_violations || compared.figure.about == about_errors)
            fill_in_violation(compared, simulated.size());
        compared.outside = !simulated.empty() && is_outside(compared, machine);
    }
    return std::move(figures.list());
}

}  // namespace odradek::cli
