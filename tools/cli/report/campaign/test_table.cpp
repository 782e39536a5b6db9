#include "tools/cli/report/campaign/test_table.h"

#include "tools/cli/runner/campaign/test_details.h"

namespace odradek::cli {

static TableRow test_table_row(VariantRuns const& variant)
{
    std::int64_t failed = 0;
    std::int64_t inconclusive = 0;
    bool has_flows = false;
    TestDetails::FlowCount total;
    for (RunRecord const* run : variant.runs) {
        failed += has_failed(*run);
        inconclusive += run->outcome == Outcome::inconclusive;
        for (TestDetails::FlowCount const& flow : test_details(*run).flows) {
            has_flows = true;
            total.add(flow);
        }
    }
    auto const cell = [&](std::uint64_t count) {
        return has_flows ? TableCell{static_cast<std::int64_t>(count)} : TableCell{};
    };
    // A run that ended early was not checked for missing outputs, so 0 would prove nothing.
    bool const is_missing_known = total.missing != 0 || failed + inconclusive == 0;
    return {{variant.name, static_cast<std::int64_t>(variant.runs.size()), failed, inconclusive,
             cell(total.inputs), cell(total.outputs),
             is_missing_known ? cell(total.missing) : TableCell{}, cell(total.duplicated)},
            variant.comparison_set,
            variant.run};
}

Table test_table(std::vector<VariantRuns> const& variants)
{
    Table table;
    table.columns = {{"", "variant", TableColumn::Is::text},
                     {"runs", "runs"},
                     {"failed runs", "failedRuns"},
                     {"inconclusive runs", "inconclusiveRuns"},
                     {"inputs", "inputs"},
                     {"outputs", "outputs"},
                     {"missing", "missing"},
                     {"duplicated", "duplicated"}};
    std::vector<VariantRuns const*> shown;
    for (VariantRuns const& variant : variants)
        if (!variant.runs.empty()) {
            table.rows.push_back(test_table_row(variant));
            shown.push_back(&variant);
        }
    add_bound_columns(table, shown);
    return table;
}

}  // namespace odradek::cli
