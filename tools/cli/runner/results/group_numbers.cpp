#include "tools/cli/runner/results/group_numbers.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/table.h"

namespace odradek::cli {

namespace {

using kafka::GroupResult;
using kafka::check::InputOutcome;

// One group over several runs: sums, and of what is longest or most the highest.
struct GroupSum {
    std::uint64_t runs{0};
    std::uint64_t rebalances{0};
    sim::Duration longest{};
    sim::Duration idle{};
    sim::Duration stopped{};  // The member that was stopped for longest.
    std::uint64_t moved{0};
    std::uint64_t records{0};
    std::uint64_t repeated{0};
    std::int64_t most_behind{0};
    std::int64_t behind{0};  // At the end.
    std::uint64_t partitions{0};
    kafka::check::OutcomeCounts inputs;
    bool by_output{false};
    bool external{false};

    void add(GroupResult const& group, kafka::check::Account const& account)
    {
        ++runs;
        external |= group.external;
        rebalances += group.rebalances;
        longest = std::max(longest, group.longest_rebalance);
        idle = idle + group.idle;
        for (auto const& [client, time] : group.stopped)
            stopped = std::max(stopped, time);
        moved += group.moved;
        partitions = std::max(partitions, group.partitions);
        inputs += account.inputs;
        by_output |= account.consumption.by_output;
        records += group.records;
        repeated += group.repeated;
        for (GroupResult::Lag const& lag : group.lag)
            most_behind = std::max(most_behind, lag.records);
        if (!group.lag.empty())
            behind = std::max(behind, group.lag.back().records);
    }
};

std::map<std::string, GroupSum> sums_of(std::vector<RunRecord const*> const& runs)
{
    std::map<std::string, GroupSum> sums;
    for (RunRecord const* run : runs)
        for (GroupResult const& group : run->result.groups)
            sums[group.name].add(group, run->result.consumer(group.name));
    return sums;
}

// "3.2 s": as much as a person compares.
std::string seconds(sim::Duration time)
{
    std::int64_t const tenths = (time.ns + 50'000'000) / 100'000'000;
    return fmt::format("{}.{} s", tenths / 10, tenths % 10);
}

// A count, or what it comes to in a run when there are many.
std::string in_a_run(std::uint64_t count, std::uint64_t runs)
{
    if (runs == 1)
        return std::to_string(count);
    std::uint64_t const tenths = (count * 10 + runs / 2) / runs;
    return fmt::format("{}.{}", tenths / 10, tenths % 10);
}

}  // namespace

std::string groups_text(std::vector<RunRecord const*> const& runs, bool verbose)
{
    std::string text;
    for (auto const& [given, sum] : sums_of(runs)) {
        std::string const name = sim::one_line(given);
        if (sum.external) {
            text += fmt::format(
                "    group {}: {}, longest {}; lag of the committed offsets: max {}, final {}\n",
                name, counted(sum.rebalances, "rebalance"), seconds(sum.longest), sum.most_behind,
                sum.behind);
            continue;
        }
        text += fmt::format(
            "    group {}: {}, longest {}; {} moved; unassigned for {} in total across {}\n", name,
            counted(sum.rebalances, "rebalance"), seconds(sum.longest),
            counted(sum.moved, "partition"), seconds(sum.idle),
            counted(sum.partitions, "partition"));
        text += fmt::format("    group {}: {} processed, {} of them reprocessed; lag of the "
                            "committed offsets: max {}, final {}\n",
                            name, counted(sum.records, "record"), sum.repeated, sum.most_behind,
                            sum.behind);
        if (sum.inputs.total() != 0)
            text += fmt::format("    group {}: {}; {} {} once, {} repeated, {} lost\n", name,
                                counted(sum.inputs.total(), "record"),
                                sum.by_output ? "in the output:" : "processed:",
                                sum.inputs[InputOutcome::done], sum.inputs[InputOutcome::repeated],
                                sum.inputs[InputOutcome::lost]);
    }
    if (!verbose || runs.size() != 1)
        return text;
    kafka::RunResult const& result = runs.front()->result;
    for (GroupResult const& group : result.groups) {
        std::string const name = sim::one_line(group.name);
        for (auto const& [client, time] : group.stopped)
            text += fmt::format("    group {}: {} was paused by rebalances for {}\n", name,
                                result.clients[client].name, seconds(time));
        if (auto const peak = std::ranges::max_element(group.lag, {}, &GroupResult::Lag::records);
            peak != group.lag.end() && peak->records != 0)
            text += fmt::format("    group {}: its lag was highest at {}\n", name,
                                seconds(peak->at - sim::Instant{}));
    }
    return text;
}

std::string groups_table(Report const& report)
{
    std::size_t const variants = report.sweep->variants.size();
    std::vector<std::pair<std::string, GroupSum>> lines;
    for (std::size_t v = 0; variants > 1 && v < variants; ++v) {
        auto const sums = sums_of(report.of_variant(v));
        std::string const variant = variant_text(report.sweep->variants[v]);
        for (auto const& [name, sum] : sums)
            lines.emplace_back(sums.size() == 1 ? variant : variant + ", " + sim::one_line(name),
                               sum);
    }
    if (lines.empty())
        return {};
    TextRows rows{{lines.front().second.runs == 1 ? "groups" : "groups, per run", "rebalances",
                   "longest", "unassigned", "stopped", "moved", "repeated", "lost"}};
    for (auto const& [name, sum] : lines)
        rows.push_back(
            {name, in_a_run(sum.rebalances, sum.runs), seconds(sum.longest),
             seconds(sim::Duration{sum.idle.ns / static_cast<std::int64_t>(sum.runs)}),
             seconds(sum.stopped), in_a_run(sum.moved, sum.runs),
             in_a_run(sum.inputs[InputOutcome::repeated], sum.runs),
             in_a_run(sum.inputs[InputOutcome::lost], sum.runs)});
    return aligned_text(rows, "lr") + "\n";
}

}  // namespace odradek::cli
