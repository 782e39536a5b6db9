// The wording that the formats of an assessment share.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/assess/output/output.h"

namespace odradek::cli::assess {

std::string heading(Assessment const& result);
std::string verdict_word(Assessment const& result);
std::string verdict_sentence(Assessment const& result);

// "FAIL", "?" if the row is in doubt, "risk" if it has harm that does not fail, "ok", or nothing.
std::string row_mark(Assessment const& result, std::size_t row);
// One text for each column, or a single one for the whole row.
std::vector<std::string> row_cells(Assessment const& result, std::size_t row);

std::string finding_sentence(Finding const& finding);
std::string finding_details(Output const& output, Finding const& finding);
std::string accept_value(Harm const& harm);  // For --accept; empty if it has no known cause.

// A remedy, or a failure without one.
struct Advice {
    std::string action;
    std::string evidence;
    std::string price{};
};
std::vector<Advice> advice_of(Output const& output);

// The reasons of the rows that fail for a harm without a column; empty if there is none.
std::string other_harm_note(Assessment const& result);
// In the order of their importance.
std::vector<std::string> risk_notes(Assessment const& result);
std::vector<std::string> scope_notes(Assessment const& result);
std::string fixed_note(Output const& output);

}  // namespace odradek::cli::assess
