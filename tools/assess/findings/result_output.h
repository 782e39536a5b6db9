// Delivers the result of `assess` or `explore`: its files, standard output and --report. Also has
// the parts that their formats share.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "tools/assess/findings/recurrence.h"
#include "tools/cli/host/exit_code.h"
#include "tools/cli/output/table.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/options/arguments.h"
#include "tools/cli/runner/options/report_files.h"

namespace odradek::cli {

class ResultOutput {
public:
    struct Writers {
        std::function<void()> save_findings;
        std::function<std::string(std::string const& format, Paint const&)> render;
        std::function<void(std::vector<ReportFile> const&)> write_run_reports;
    };

    // Checks the options, so construct it before the runs. `reports` are the values of --report.
    ResultOutput(ScenarioArguments const& arguments, std::vector<std::string> const& reports,
                 std::vector<std::string_view> const& formats);

    // If a finding cannot be saved, it delivers the rest, and then throws that error.
    void deliver(Writers const& writers) const;

private:
    std::string format_;
    Paint paint_;
    std::vector<ReportFile> reports_;
};

// The options that `odradek run` needs for the saved scenarios; see repeat_command().
std::string repeat_options(ScenarioArguments const& arguments);

char const* json_verdict(ExitCode code);  // "held", "violated" or "inconclusive"
nlohmann::ordered_json recurrence_json(Recurrence const& found);
nlohmann::ordered_json null_if_empty(std::string const& text);
Table table_of_texts(std::string title, std::vector<char const*> const& columns);

}  // namespace odradek::cli
