// An assessment in each format, and the files that repeat its runs.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/assess/findings/finding_folder.h"
#include "tools/assess/output/confirmation.h"
#include "tools/assess/patch/patch.h"
#include "tools/assess/verdict/assessment.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/options/report_files.h"

namespace odradek::cli::assess {

struct Output {
    Assessment const& result;
    Workers const& workers;
    // "file:line" for a JSON pointer; empty if it is not known.
    std::function<std::string(std::string const&)> locate;
    // True for a Kafka key that is not set at its pointer. `locate` finds the enclosing object.
    std::function<bool(std::string const&)> is_inherited;
    // The text of a number, string or boolean at a pointer; otherwise empty.
    std::function<std::string(std::string const&)> literal_at;
    std::shared_ptr<importer::Sources const> sources{};  // Null unless the scenario is imported.
    std::vector<std::string> differences{};              // From the real cluster.
    std::optional<Patch> patch{};
    bool is_imported{false};
    std::string run_options{};                   // Needed to run the saved scenarios.
    std::map<RunScenario, std::string> files{};  // The paths of the saved scenarios.
    std::optional<Confirmation> confirmation{};  // Set by save_runs().

    std::string file_of(RunScenario const& run) const
    {
        return files.contains(run) ? files.at(run) : "";
    }
};

void save_runs(Output& output, FindingFolder& folder);
void write_run_reports(Output const& output, std::vector<ReportFile> const& files,
                       std::string const& command);

std::string assessment_text(Output const& output, bool verbose, Paint const& paint);
std::string assessment_markdown(Output const& output, bool verbose);
std::string assessment_json(Output const& output);
std::string assessment_junit(Output const& output, bool verbose);

}  // namespace odradek::cli::assess
