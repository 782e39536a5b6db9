// The part of ErrorPathTester that reports its faults and cells.
#include "model/serving/error_paths/cell_plan.h"
#include "model/serving/error_paths/tester.h"

namespace odradek::kafka::serving {

void ErrorPathTester::report(ProgramContext const& context, std::uint32_t client, std::string text)
{
    context.cluster.report({ProgramEvent::Kind::fault, context.now(),
                            context.cluster.engine().last().event.seq, client, std::move(text)});
}

FaultPeriods ErrorPathTester::with_own_faults(FaultPeriods periods) const
{
    for (ErrorPathCell const& cell : cells_)
        if (cell.progress != ErrorPathCell::Progress::waiting)
            periods.add(cell.begin, cell.end);
    for (auto const& [begin, end] : earlier_faults_)
        periods.add(begin, end);
    return periods;
}

std::vector<ErrorPathCell> ErrorPathTester::cells() const
{
    constexpr std::uint64_t regular_count = 10;  // Rarer operations may belong to a start.
    if (stage_ != Stage::disabled)
        return cells_;
    std::vector<ErrorPathCell> cells =
        plan_cells(faults_, has_failover_, [](auto const&, auto const& usage) {
            return usage.count >= regular_count ? 1U : 0U;
        });
    for (ErrorPathCell& cell : cells)
        if (faults_.usage().at(key_of(cell)).met.contains(cell.fault))
            cell.progress = ErrorPathCell::Progress::met;
    return cells;
}

}  // namespace odradek::kafka::serving
