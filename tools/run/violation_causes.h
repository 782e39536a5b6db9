// The causes of violations (model/explain/attribution.h), as text and JSON.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "model/explain/attribution.h"
#include "tools/run/one_run.h"

namespace odradek::cli {

using Attributions = std::vector<kafka::explain::Attribution>;

// For the violations of these invariants. Empty if a rerun fails: the verdict stands without
// causes.
Attributions causes_of(kafka::explain::FailedRun const& run,
                       std::vector<std::string> const& invariants);
// Fills in `record.causes` if the run has an unexpected violation. A passing run costs nothing.
void name_causes(RunRecord& record, kafka::explain::FailedRun const& run);

// Null: no cause was found.
kafka::explain::Attribution const* find_cause(Attributions const& all, std::string const& invariant,
                                              std::string const& partition);
kafka::explain::Attribution const* find_cause(RunRecord const& record, std::size_t violation);

bool is_known_bug(kafka::explain::Attribution const& found);
// "setting", "design" or "known-bug".
std::string_view category_name(kafka::explain::Cause const& cause);
// The name of the cause, with the ticket and the fixed version of a bug.
std::string cause_title(kafka::explain::Attribution const& found);
// The entry for `expect.allow`, as JSON.
std::string allow_text(kafka::explain::Attribution const& found);

// Indented lines below a violation. `repeated`: the cause was described above, so its name will do.
std::string cause_lines(kafka::explain::Attribution const& found, bool expected,
                        bool repeated = false);
// The same in sentences, for the report.
std::string cause_sentences(kafka::explain::Attribution const& found, bool expected);
nlohmann::ordered_json cause_json(kafka::explain::Attribution const& found);

}  // namespace odradek::cli
