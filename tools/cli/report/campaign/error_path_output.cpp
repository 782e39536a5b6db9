#include "tools/cli/report/campaign/error_path_output.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/serving/error_paths/operation.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

bool survived_by_retrying(JudgedCell const& cell)
{
    return cell.result == CellResult::survived && cell.reaction == JudgedCell::Reaction::retrying;
}

std::string cell_grid(ErrorPathTable const& table)
{
    constexpr std::array<char const*, cell_result_names.size()> marks{"",  "-",  "?",    "?",   "?",
                                                                      "?", "ok", "risk", "FAIL"};
    TextRows rows{{"", "", "", "response", "leader", "killed", "killed"},
                  {"", "fails", "hangs", "lost", "lost", "before", "after"}};
    JudgedCell const* previous = nullptr;
    for (JudgedCell const& cell : table.cells) {
        if (cell.result == CellResult::omitted)
            continue;
        bool const begins_program = previous == nullptr || previous->program != cell.program;
        if (begins_program)
            rows.push_back({sim::one_line(cell.program)});
        if (begins_program || previous->operation != cell.operation)
            rows.push_back({"  " + sim::one_line(cell.operation)});
        auto const column = 1 + static_cast<std::size_t>(cell.fault);
        rows.back().resize(std::max(rows.back().size(), column + 1));
        rows.back()[column] =
            survived_by_retrying(cell) ? "ok*" : marks.at(static_cast<std::size_t>(cell.result));
        previous = &cell;
    }
    return previous == nullptr ? "" : aligned_text(rows, "l", 0) + "\n";
}

std::string cell_legend(ErrorPathTable const& table)
{
    std::string text;
    auto const add = [&](char const* mark, std::string const& meaning) {
        text += paragraph(fmt::format("  {:5}", mark), 7, sim::one_line(meaning));
    };
    if (std::ranges::any_of(table.cells, survived_by_retrying))
        add("*", fmt::format("It was still retrying or waiting at the limit of {} or {} attempts.",
                             to_string(table.limit), kafka::max_fault_attempts));
    if (table.count(CellResult::accepted) != 0)
        add("risk", "You have accepted it.");
    if (table.count(CellResult::not_run) != 0)
        add("-", table.count(CellResult::failed) == 0
                     ? "Not run."
                     : "Not run: the table was stopped (see --keep-going), or it depends on a "
                       "failed cell.");
    if (table.count(CellResult::undecided) != 0)
        add("?", "Undecided: the run's problem belongs to no single cell. Narrow it with --only.");
    if (table.count(CellResult::not_reached) != 0)
        add("?", "Not reached: the operation did not occur again, as when the inputs have used up "
                 "a stock. Run it first with --only, or pass without it:");
    for (JudgedCell const& cell : table.cells)
        if (cell.result == CellResult::not_reached)
            text += fmt::format("       --accept {}\n", sim::one_line(shell_word(cell.name())));
    for (ErrorPathTable::Gap const& gap : table.gaps)
        add("?", gap.name.starts_with(unchecked_tag)
                     ? fmt::format("Not checked: {}. Add a flow, or pass --accept {}", gap.text,
                                   shell_word(gap.name))
                     : fmt::format("{}: {}.", gap.name, gap.text));
    return text;
}

}  // namespace

std::string error_path_text(ErrorPathTable const& table)
{
    if (table.is_systematic)
        return cell_grid(table) + cell_legend(table);
    return table.cells.empty()
               ? ""
               : fmt::format("  faults met {} of {}; --error-paths tests each one\n",
                             table.count(CellResult::met),
                             counted(table.cells.size(), "error path"));
}

std::string error_path_totals(ErrorPathTable const& table)
{
    std::string text = counted(table.count(CellResult::survived), "error path") + " survived";
    if (auto const count = std::ranges::count_if(table.cells, survived_by_retrying); count != 0)
        text += fmt::format(" ({} still retrying or waiting)", count);
    for (auto const& [result, label] : {std::pair{CellResult::failed, "failed"},
                                        {CellResult::undecided, "undecided"},
                                        {CellResult::unchecked, "unchecked"},
                                        {CellResult::not_reached, "not reached"},
                                        {CellResult::not_run, "not run"},
                                        {CellResult::accepted, "accepted"},
                                        {CellResult::omitted, "omitted"}})
        if (table.count(result) != 0)
            text += fmt::format(", {} {}", table.count(result), label);
    return text;
}

std::string cell_title(kafka::ErrorPathCell const& cell)
{
    // The loss of a leader affects every program, so this title blames none.
    if (cell.fault == kafka::OperationFault::leader_lost &&
        cell.operation != kafka::serving::kafka_connection_name)
        return sim::one_line(fmt::format("when {} of {}", cell.description(), cell.program));
    return sim::one_line(fmt::format("{}, when {}{}", cell.program, cell.description(),
                                     cell.parent.empty() ? "" : ", together with " + cell.parent));
}

bool is_waiting(kafka::ErrorPathCell const& cell)
{
    return cell.fault == kafka::OperationFault::hangs &&
           cell.reaction == kafka::ErrorPathCell::Reaction::retrying;
}

std::string cell_reaction_text(kafka::ErrorPathCell const& cell)
{
    constexpr std::array<char const*, kafka::cell_reaction_names.size()> verbs{
        "", "gave up", "exited", "was still making attempts"};
    if (cell.reaction == kafka::ErrorPathCell::Reaction::none)
        return "";
    return fmt::format("it {} ({} in total)",
                       is_waiting(cell) ? "was still waiting"
                                        : verbs.at(static_cast<std::size_t>(cell.reaction)),
                       counted(cell.attempts, "attempt"));
}

nlohmann::ordered_json error_path_json(ErrorPathTable const& table)
{
    auto const or_null = [](std::string const& text) { return text.empty() ? Json() : Json(text); };
    Json json{
        {"systematic", table.is_systematic}, {"cells", Json::array()}, {"gaps", Json::array()}};
    for (JudgedCell const& cell : table.cells)
        json["cells"].push_back(
            {{"name", cell.name()},
             {"program", cell.program},
             {"operation", cell.operation},
             {"fault", cell.fault_name()},
             {"parent", or_null(cell.parent)},
             {"result", cell.result_name()},
             {"reaction", kafka::cell_reaction_names.at(static_cast<std::size_t>(cell.reaction))},
             {"attempts", cell.attempts},
             {"errorLine", or_null(cell.error_line)},
             {"seed", std::to_string(cell.run->seed)}});
    for (ErrorPathTable::Gap const& gap : table.gaps)
        json["gaps"].push_back({{"name", gap.name}, {"text", gap.text}});
    return json;
}

}  // namespace odradek::cli
