// The wording that the formats of an assessment share.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "tools/assess/output/marks.h"
#include "tools/assess/output/output.h"

namespace odradek::cli::assess {

std::string heading(Assessment const& result);
std::string verdict_word(Assessment const& result);
std::string verdict_sentence(Assessment const& result);

// One text for each column, or a single one for the whole row.
std::vector<std::string> row_cells(Assessment const& result, std::size_t row);
// The findings that give the row its mark. A bug of Kafka that loses nothing comes last, because
// an operator can do least about it.
std::vector<Finding const*> deciding_findings(Assessment const& result, std::size_t row);
// The worst finding with that status for each cause, or for each kind of harm that has none.
std::vector<Finding const*> with_status(Assessment const& result, Status status);
inline constexpr std::array risk_statuses{Status::tuning, Status::shared, Status::rare,
                                          Status::accepted};

std::string as_sentence(std::string text);  // Adds the capital letter and the full stop.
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

std::string column_legend(Assessment const& result);    // Empty if no cell needs it.
std::string internal_error_note(Output const& output);  // Empty if there was none.
std::vector<std::string> scope_notes(Assessment const& result);
// A sentence with a leading space for the findings that fail nothing; empty if there are none.
std::string remaining_risks_text(std::vector<Finding> const& findings);
// The result with all remedies, and with the patch. The commands must stay on one line.
struct FixedNote {
    std::string text;
    bool has_command{false};
};
std::vector<FixedNote> fixed_notes(Output const& output);

}  // namespace odradek::cli::assess
