// Repeats faults in another scenario, and runs scenarios as `odradek run` would run their files.
#pragma once

#include "tools/assess/explore/search/trial.h"

namespace odradek::cli::explore {

// Moves each fault to its moment (the event that it follows, such as an election) in a run of
// `subject`. A fault whose moment does not occur there keeps its distance from the previous one.
Faults retime(Faults const& faults, Subject const& subject, Context const& context);

struct Reproduction {
    kafka::Scenario scenario;
    RunRecord run;
};
// Writes the scenario as JSON, reads it back and runs it from the start.
Reproduction reproduce(Subject const& subject, kafka::Scenario const& scenario,
                       Context const& context);

// Retimes the faults and runs `subject` with them. If they move by at most about `shift`, one run
// finds their moments, the verdict and the evidence for its causes.
Reproduction reproduce_faults(Faults& faults, sim::Duration shift, Subject const& subject,
                              Context const& context);

}  // namespace odradek::cli::explore
