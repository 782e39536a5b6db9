#include "tools/cli/report/campaign/test_report.h"

#include <utility>

#include <fmt/format.h>

#include "tools/cli/report/campaign/test_text.h"
#include "tools/cli/report/written_reports.h"
#include "tools/cli/runner/campaign/test_details.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

void write_test_reports(std::vector<ReportFile> const& files, report::ReportData data,
                        std::vector<report::Candidate> const& all_candidates)
{
    std::vector<report::Candidate> candidates = all_candidates;
    for (report::Candidate& candidate : candidates)
        if (!test_details(*candidate.record).can_replay())
            candidate.scenario = nullptr;
    std::vector<report::RunToRecord> runs = report::describe_runs(data, candidates);
    std::vector<std::size_t> const shown = report::runs_to_show(candidates, runs.size());
    for (std::size_t i = 0; i < runs.size(); ++i) {
        RunRecord const& record = *candidates[shown[i]].record;
        runs[i].scenario = entry_points.recording(*runs[i].scenario, record.test->folder, {});
        if (has_failed(record))
            data.summary.push_back(fmt::format("Seed {}: {}.", record.seed, test_title(record)));
    }
    report::write_reports(files, std::move(data), std::move(runs));
}

}  // namespace odradek::cli
