// The subjects of a run's violations, notices and final states, as `expect.allow` names them.
#pragma once

#include <string>

#include "model/cluster/result.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka {

// `topic` is that of the violation's partition, or empty.
NamedSubject failure_subject(check::Subject const& parties, std::string const& topic,
                             RunResult const& result, Scenario const& scenario);
// Of a violation or a notice.
NamedSubject failure_subject(Finding const& finding, RunResult const& result,
                             Scenario const& scenario);
NamedSubject failure_subject(Shortfall const& place, Scenario const& scenario);

}  // namespace odradek::kafka
