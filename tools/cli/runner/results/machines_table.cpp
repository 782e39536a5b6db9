#include "tools/cli/runner/results/machines_table.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/output/table.h"

namespace odradek::cli {

namespace {

using kafka::MachineResult;

std::string percent_text(std::int64_t thousandths)
{
    return fmt::format("{} %", (thousandths + 5) / 10);
}

std::string rate_text_of(std::uint64_t bytes, sim::Duration within)
{
    std::int64_t const ms = std::max<std::int64_t>(within.ms(), 1);
    std::int64_t const tenths = static_cast<std::int64_t>(bytes) / 100 / ms;
    return fmt::format("{}.{} MB/s", tenths / 10, tenths % 10);
}

std::string share_of(MachineResult const& machine, std::string_view name)
{
    for (MachineResult::Part const& part : machine.parts)
        if (part.name == name)
            return percent_text(part.thousandths);
    return "-";
}

std::string pauses(kafka::MachineUse const& use)
{
    if (use.collections == 0)
        return "-";
    std::int64_t const average_us = use.paused.us() / use.collections;
    return fmt::format("{} of {}.{} ms", use.collections, average_us / 1'000,
                       average_us / 100 % 10);
}

}  // namespace

std::string machines_table(Report const& report)
{
    if (report.runs.size() != 1 || report.runs.front().result.machines.empty())
        return {};
    TextRows rows{{"machine", "busiest", "", "cores", "pauses", "in", "out"}};
    for (MachineResult const& machine : report.runs.front().result.machines)
        rows.push_back({sim::one_line(machine.name), machine.parts.front().name,
                        percent_text(machine.parts.front().thousandths), share_of(machine, "cores"),
                        pauses(machine.use), rate_text_of(machine.use.bytes_in, machine.within),
                        rate_text_of(machine.use.bytes_out, machine.within)});
    return aligned_text(rows, "llr") + "\n";
}

}  // namespace odradek::cli
