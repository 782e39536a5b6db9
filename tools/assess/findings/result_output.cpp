#include "tools/assess/findings/result_output.h"

#include <cstdio>
#include <exception>
#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

ResultOutput::ResultOutput(ScenarioArguments const& arguments,
                           std::vector<std::string> const& reports,
                           std::vector<std::string_view> const& formats)
    : format_(arguments.format), paint_{shows_color(arguments.color, stdout)}
{
    choose("--format", format_, formats);
    read_exit_code_style(arguments.exit_code_style);
    reports_ = read_reports(reports, arguments.quiet, formats);
}

void ResultOutput::deliver(Writers const& writers) const
{
    std::exception_ptr failure;  // A full disk must not discard the result.
    try {
        writers.save_findings();
    } catch (UserError const&) {
        failure = std::current_exception();
    } catch (std::filesystem::filesystem_error const&) {
        failure = std::current_exception();
    }
    fmt::print("{}", writers.render(format_, paint_));
    std::fflush(stdout);
    std::vector<ReportFile> with_runs;
    for (ReportFile const& file : reports_)
        if (file.shows_runs())
            with_runs.push_back(file);
        else
            write_output(file.path, writers.render(file.format, Paint{}));
    writers.write_run_reports(with_runs);
    if (failure)
        std::rethrow_exception(failure);
}

std::string repeat_options(ScenarioArguments const& arguments)
{
    return arguments.lenient_config ? " --lenient-config" : "";
}

char const* json_verdict(ExitCode code)
{
    return code == ExitCode::held       ? "held"
           : code == ExitCode::violated ? "violated"
                                        : "inconclusive";
}

nlohmann::ordered_json recurrence_json(Recurrence const& found)
{
    return {{"hits", found.hits}, {"runs", found.runs}};
}

nlohmann::ordered_json null_if_empty(std::string const& text)
{
    return text.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(text);
}

Table table_of_texts(std::string title, std::vector<char const*> const& columns)
{
    Table table{std::move(title), {}, {}};
    for (char const* const column : columns)
        table.columns.push_back({column, column, TableColumn::Is::text});
    return table;
}

}  // namespace odradek::cli
