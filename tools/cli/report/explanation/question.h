// From what went wrong to what is asked of a run: which events prove it, and what it is about.
#pragma once

#include "model/analysis/explain/chronicle.h"
#include "model/analysis/explain/likelihood.h"
#include "tools/cli/runner/results/findings/run_findings.h"

namespace odradek::cli {

// Repeats the run where the judge did not say what became of a record that he names.
kafka::explain::Question question_about(kafka::Finding const& complaint,
                                        kafka::explain::Prospect const& run);
// Only adds the events that the violation itself names.
void add_proof(kafka::Finding const& violation, kafka::explain::Question& question);

}  // namespace odradek::cli
