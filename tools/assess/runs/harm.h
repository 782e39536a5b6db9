// The findings of a run that count in an assessment, and their names in its output.
#pragma once

#include <array>
#include <string>

#include "model/cluster/findings/finding.h"
#include "tools/assess/plan/failures.h"
#include "tools/cli/runner/results/findings/run_findings.h"

namespace odradek::cli::assess {

// A finding with at most one cause. It has no evidence, and its sentence has no figures, so it
// stands for the same finding in other runs.
using Harm = kafka::Finding;

// What a run is held to.
struct Demands {
    Severity severity{};
    sim::Duration timeout;          // A longer outage counts as blocked writes.
    std::string returning_group{};  // Its polls must not outlast their timeout.
};

// Applies the table of kinds. With the file's own faults, these are the kinds of a run
// without faults; excuse_by_faults() then removes those that the faults explain.
bool counts_in_row(kafka::Finding const& finding, Demands const& demands);
// The kinds that a fault can excuse.
bool is_about_availability(kafka::Finding const& finding);
// A bound or a property of the scenario.
bool is_own_limit(kafka::Finding const& finding);
// Whether it also counts in `control`, the same run without faults.
bool occurs_without_faults(kafka::Finding const& finding, kafka::RunResult const& control,
                           Demands const& demands);
void excuse_by_faults(kafka::Findings& findings, kafka::RunResult const& control,
                      Demands const& demands);

Harm harm_of(kafka::Finding const& finding);
// One harm for each cause of each finding, without those that follow from a worse one.
kafka::Findings distinct_harms(kafka::Findings const& counted);

// The `harm` of the JSON and of --accept. It merges the kinds of most violations.
std::string harm_name(Harm const& harm);
inline constexpr std::array acceptable_harms{"aborted-reads", "stale-keys",   "unread",
                                             "dropped-jobs",  "failed-sends", "blocked-writes",
                                             "backlog",       "repeated",     "delay"};

kafka::explain::Cause const* cause_of(Harm const& harm);  // Null if it has none.
// Measured harm needs no cause: it is what Kafka does under that fault.
bool is_unexplained(Harm const& harm);

bool is_named_by(Harm const& harm, std::string const& accepted);  // A value of --accept.

}  // namespace odradek::cli::assess
