// The causes of violations (model/causes/attribution.h), as text and JSON.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "tools/cli/runner/runs/cause_search.h"

namespace odradek::cli {

bool is_known_bug(kafka::explain::Attribution const& found);
// The name of the cause, with the ticket and the fixed version of a bug.
std::string cause_title(kafka::explain::Attribution const& found);
std::string cause_title(kafka::explain::Cause const& cause);
// Empty if the cause has no workaround; otherwise the sentence, after `separator`.
std::string workaround_sentence(kafka::explain::Cause const& cause, char const* separator = "");
std::string cause_description(kafka::explain::Cause const& cause);  // With its workaround.
// True if `expect.allow` could accept the cause, and does not yet.
bool can_be_allowed(kafka::explain::Cause const& cause);
// The entry for `expect.allow`, as JSON.
std::string allow_text(kafka::explain::Attribution const& found);
std::string allow_text(kafka::explain::Cause const& cause);
// Names the further causes of a violation; empty if it has only one.
std::string other_causes_text(kafka::explain::Attribution const& found);
// "cause: ..." for each cause that fails the run, separated by semicolons.
std::string failing_causes_text(RunRecord const& record);

// Indented lines below a violation. `repeated`: the cause was described above, so its name will do.
// `expected`: the scenario expects the violation, so the hint on allowing it is omitted.
std::string cause_lines(kafka::explain::Attribution const& found, bool expected,
                        bool repeated = false);
// The same in sentences, for the report.
std::string cause_sentences(kafka::explain::Attribution const& found, bool expected);
nlohmann::ordered_json cause_json(kafka::explain::Attribution const& found);
nlohmann::ordered_json cause_json(kafka::explain::Cause const& cause);
// The inverse of cause_json(). It leaves the fields that identify the violation empty.
kafka::explain::Attribution read_cause(nlohmann::ordered_json const& json);

}  // namespace odradek::cli
