// The subjects of a run's violations, notices and final states, as `expect.allow` names them.
#pragma once

#include <string>

#include "model/cluster/result.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka {

// "orders" for "orders-0".
inline std::string topic_of_partition_name(std::string const& partition)
{
    return partition.substr(0, partition.rfind('-'));
}

// `topic` is that of the violation's partition, or empty.
NamedSubject failure_subject(check::Violation const& violation, std::string const& topic,
                             RunResult const& result, Scenario const& scenario);
NamedSubject failure_subject(Notice const& notice, Scenario const& scenario);
NamedSubject failure_subject(ExpectationResult::Shortfall const& place, Scenario const& scenario);

}  // namespace odradek::kafka
