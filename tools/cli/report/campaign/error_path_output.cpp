#include "tools/cli/report/campaign/error_path_output.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/serving/error_paths/operation.h"
#include "model/serving/error_paths/start_rows.h"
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

// The programs recovered from the fault, but its run has no verdict.
bool lacks_final_checks(JudgedCell const& cell)
{
    return cell.result == CellResult::undecided &&
           cell.progress == JudgedCell::Progress::recovered &&
           !cell.run->result.inconclusive_because.empty();
}

std::string cell_grid(ErrorPathTable const& table)
{
    constexpr std::array<char const*, cell_result_names.size()> marks{
        "", "-", "same", "?", "?", "?", "?", "ok", "risk", "ok?", "FAIL"};
    TextRows rows{
        {"", "", "server", "server", "", "response", "leader", "", "killed", "killed"},
        {"", "fails", "busy", "error", "hangs", "lost", "lost", "stopped", "before", "after"}};
    JudgedCell const* previous = nullptr;
    for (JudgedCell const& cell : table.cells) {
        if (cell.result == CellResult::omitted)
            continue;
        bool const begins_program = previous == nullptr || previous->program != cell.program;
        if (begins_program)
            rows.push_back({sim::one_line(cell.program)});
        if (begins_program || previous->row() != cell.row())
            rows.push_back({"  " + sim::one_line(cell.row())});
        auto const column = 1 + static_cast<std::size_t>(cell.fault);
        rows.back().resize(std::max(rows.back().size(), column + 1));
        rows.back()[column] = lacks_final_checks(cell) ? "(ok)"
                              : cell.passes_alone      ? "FAIL+"
                              : survived_by_retrying(cell)
                                  ? "ok*"
                                  : marks.at(static_cast<std::size_t>(cell.result));
        previous = &cell;
    }
    return previous == nullptr ? "" : aligned_text(rows, "l", 0) + "\n";
}

std::string legend_entry(std::string_view mark, std::string const& meaning)
{
    std::string const lead = fmt::format("  {:4} ", mark);
    return paragraph(lead, lead.size(), sim::one_line(meaning));
}

std::string accept_line(std::string const& pattern)
{
    return fmt::format("       --accept {}\n", sim::one_line(shell_word(pattern)));
}

std::string unchecked_legend(ErrorPathTable const& table)
{
    std::string doubts;
    std::set<std::string> rows;
    for (JudgedCell const& cell : table.cells)
        if (cell.result == CellResult::unchecked && !cell.doubt.empty())
            doubts +=
                legend_entry("?", fmt::format("Not checked: {}: {}.", cell.name(), cell.doubt)) +
                accept_line(std::string{unchecked_tag} + cell.name());
        else if (cell.result == CellResult::unchecked && cell.check == JudgedCell::Check::none)
            rows.insert(cell.row_name());
    std::string text =
        rows.empty()
            ? ""
            : legend_entry("?", "Not checked: a loss of this work could go unnoticed. It does not "
                                "succeed equally often for each input, and the table could not "
                                "show that a flow always needs it. Add such a flow, or accept the "
                                "doubt; these cells then still run, and can fail:");
    for (std::string const& row : rows)
        text += accept_line(std::string{unchecked_tag} + row);
    return text + doubts;
}

std::set<std::string> servers_without_error_responses(ErrorPathTable const& table)
{
    std::set<std::string> servers;
    for (JudgedCell const& cell : table.cells)
        if (cell.result != CellResult::omitted && !cell.server.empty() &&
            !cell.operation.ends_with(" connection") && !kafka::serving::is_at_start(cell))
            servers.insert(cell.server);
    for (JudgedCell const& cell : table.cells)
        if (is_error_response(cell.fault))
            servers.erase(cell.server);
    servers.erase(kafka::serving::kafka_server_name);  // Its errors are those of `fails`.
    return servers;
}

std::string untested_errors_legend(ErrorPathTable const& table)
{
    std::set<std::string> const servers = servers_without_error_responses(table);
    return servers.empty() ? ""
                           : legend_entry("", fmt::format("Not tested: error responses from {}.",
                                                          fmt::join(servers, ", ")));
}

std::string gap_text(ErrorPathTable const& table, ErrorPathTable::Gap const& gap)
{
    if (!gap.name.starts_with(unchecked_tag))
        return fmt::format("{}: {}.", gap.name, gap.text);
    bool const is_program = std::ranges::count(table.cells, gap.name.substr(unchecked_tag.size()),
                                               &JudgedCell::program) != 0;
    return fmt::format("Not checked: {}. Add a flow, or {}, pass --accept {}", gap.text,
                       is_program ? "if the rows above are all its work" : "to accept that risk",
                       shell_word(gap.name));
}

std::string harm_counts_text(ErrorPathTable const& table)
{
    std::vector<std::string> parts;
    for (auto const& [harm, label] :
         {std::pair{CellHarm::loss, "with a loss"}, {CellHarm::stall, "with a stall"}})
        if (auto const count = std::ranges::count(table.cells, harm, &JudgedCell::harm); count != 0)
            parts.push_back(fmt::format("{} {}", count, label));
    if (auto const count = std::ranges::count(table.cells, CellHarm::other, &JudgedCell::harm);
        count != 0 && !parts.empty())
        parts.push_back(fmt::format("{} with a crash or another violation", count));
    return parts.empty() ? "" : fmt::format(" ({})", fmt::join(parts, ", "));
}

std::string cell_legend(ErrorPathTable const& table)
{
    std::string text;
    auto const add = [&](char const* mark, std::string const& meaning) {
        text += legend_entry(mark, meaning);
    };
    std::set<std::string> forms;
    for (JudgedCell const& cell : table.cells)
        if (cell.result != CellResult::omitted && !cell.form.empty() &&
            forms.insert(cell.form).second)
            add("@", fmt::format("`{}` has the words: {}", cell.operation, cell.form));
    if (std::ranges::any_of(table.cells, [](JudgedCell const& cell) {
            return cell.result != CellResult::omitted && cell.occurrence != 1 &&
                   !kafka::serving::is_at_start(cell);
        }))
        add("#2", "The second such request or record for one input.");
    if (std::ranges::any_of(table.cells, [](JudgedCell const& cell) {
            return cell.result != CellResult::omitted && kafka::serving::is_at_start(cell);
        }))
        add("", "`at start` is a group's first commit, or a request after a restart.");
    if (std::ranges::count(table.cells, CellHarm::loss, &JudgedCell::harm) != 0)
        add("FAIL", fmt::format("Work counts as lost if it is still missing {} after the fault. If "
                                "a lease or timer retries it later, raise application.drain.",
                                to_string(table.drain)));
    if (std::ranges::any_of(table.cells, &JudgedCell::passes_alone))
        add("FAIL+", "It failed after the faults of other cells, but passes alone.");
    auto const dependent_kills = std::ranges::count_if(table.cells, [](JudgedCell const& cell) {
        return cell.result == CellResult::dependent && !cell.operation.contains(" connection") &&
               kafka::is_kill(cell.fault);
    });
    if (dependent_kills != 0)
        add("same", "Not run: this kill prevents work that an earlier kill has already lost.");
    if (table.count(CellResult::dependent) > static_cast<std::size_t>(dependent_kills))
        add("same", "Not run: a failed cell already shows that an error of this operation loses "
                    "work, or that a hang of this server blocks the program.");
    if (std::ranges::any_of(table.cells, survived_by_retrying))
        add("*", fmt::format("It was still retrying or waiting at the limit of {} or {} attempts.",
                             to_string(table.limit), kafka::max_fault_attempts));
    if (table.count(CellResult::accepted) != 0)
        add("risk", "You have accepted it.");
    if (table.count(CellResult::accepted_unchecked) != 0)
        add("ok?", "No finding, but a loss could go unnoticed. You have accepted that.");
    if (table.count(CellResult::not_run) != 0)
        add("-", table.count(CellResult::failed) == 0
                     ? "Not run."
                     : "Not run: it depends on a failed cell, or the table was stopped by a limit, "
                       "by Ctrl-C or for lack of --keep-going.");
    auto const stopped = std::ranges::count_if(table.cells, lacks_final_checks);
    if (stopped != 0)
        add("(ok)",
            "Undecided: the programs recovered, but the run ended before its final checks.");
    if (table.count(CellResult::undecided) > static_cast<std::size_t>(stopped))
        add("?", "Undecided: the run's problem belongs to no single cell. Narrow it with --only.");
    if (table.count(CellResult::not_reached) != 0)
        add("?", "Not reached: the operation did not occur again, as when the inputs have used up "
                 "a stock. Run it first with --only, or pass without it:");
    for (JudgedCell const& cell : table.cells)
        if (cell.result == CellResult::not_reached)
            text += accept_line(cell.name());
    text += unchecked_legend(table) + untested_errors_legend(table);
    for (ErrorPathTable::Gap const& gap : table.gaps)
        add("?", gap_text(table, gap));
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
                                        {CellResult::dependent, "dependent"},
                                        {CellResult::undecided, "undecided"},
                                        {CellResult::unchecked, "unchecked"},
                                        {CellResult::not_reached, "not reached"},
                                        {CellResult::not_run, "not run"},
                                        {CellResult::accepted, "accepted"},
                                        {CellResult::accepted_unchecked, "accepted as unchecked"},
                                        {CellResult::omitted, "omitted"}})
        if (table.count(result) != 0)
            text += fmt::format(", {} {}{}", table.count(result), label,
                                result == CellResult::failed ? harm_counts_text(table) : "");
    return text;
}

std::string cell_title(kafka::ErrorPathCell const& cell)
{
    // The loss of a leader affects every program, so this title blames none.
    if (cell.fault == kafka::OperationFault::leader_lost &&
        cell.operation != kafka::serving::kafka_connection_name)
        return sim::one_line(fmt::format("when {} of {}", cell.description(), cell.program));
    return sim::one_line(fmt::format("{}, when {}{}", cell.program, cell.description(),
                                     cell.parent.empty() || kafka::serving::is_at_start(cell)
                                         ? ""
                                         : ", together with " + cell.parent));
}

std::string cell_reaction_text(kafka::ErrorPathCell const& cell)
{
    constexpr std::array<char const*, kafka::cell_reaction_names.size()> verbs{
        "", "gave up", "exited", "was still making attempts"};
    // A Kafka client reconnects for ever, even if its program has given up.
    if (cell.reaction == kafka::ErrorPathCell::Reaction::none ||
        (cell.operation == kafka::serving::kafka_connection_name &&
         cell.reaction == kafka::ErrorPathCell::Reaction::retrying))
        return "";
    if (cell.input_attempts != 0)
        return fmt::format("it gave up on an input after {}, and went on with the next",
                           counted(cell.input_attempts, "attempt"));
    return fmt::format("it {} ({} in total)",
                       is_waiting(cell) ? "kept the dead connection open"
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
             {"operation", cell.row()},
             {"occurrence", cell.occurrence},
             {"fault", cell.fault_name()},
             {"parent", or_null(cell.parent)},
             {"result", cell.result_name()},
             {"harm", cell_harm_names.at(static_cast<std::size_t>(cell.harm))},
             {"dependsOn", or_null(cell.depends_on)},
             {"passesAlone", cell.passes_alone},
             {"check", kafka::cell_check_names.at(static_cast<std::size_t>(cell.check))},
             {"doubt", or_null(cell.doubt)},
             {"dropped", cell.dropped},
             {"reaction", kafka::cell_reaction_names.at(static_cast<std::size_t>(cell.reaction))},
             {"attempts", cell.attempts},
             {"errorLine", or_null(cell.error_line)},
             {"seed", std::to_string(cell.run->seed)}});
    for (ErrorPathTable::Gap const& gap : table.gaps)
        json["gaps"].push_back({{"name", gap.name}, {"text", gap.text}});
    json["serversWithoutErrorResponses"] = servers_without_error_responses(table);
    return json;
}

}  // namespace odradek::cli
