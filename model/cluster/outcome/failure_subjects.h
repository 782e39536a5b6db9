// The subjects of a run's violations, notices and final states, as `expect.allow` names them.
#pragma once

#include <string>

#include "model/cluster/result.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka {

// `topic` is that of the violation's partition, or empty.
NamedSubject failure_subject(check::Violation const& violation, std::string const& topic,
                             RunResult const& result, Scenario const& scenario);
NamedSubject failure_subject(Notice const& notice, Scenario const& scenario);
NamedSubject failure_subject(ExpectationResult::Shortfall const& place, Scenario const& scenario);

}  // namespace odradek::kafka
