// Decides when instances start, and which of them can take calls.
#pragma once

#include <string>

#include "model/serving/programs/recovery_rounds.h"

namespace odradek::kafka::serving {

// The first entry of its `dependsOn` that is not ready, or nothing. A program needs one ready
// instance, or the exit of all of them.
std::string awaited_dependency(RecoveryRounds::Instances const& instances,
                               ProgramInstance const& instance);
HttpCaller::Servers ready_servers(RecoveryRounds::Instances const& instances);
// An instance of a program that should be ready and is not, beyond its standbys; or null.
ProgramInstance const* find_unready_instance(RecoveryRounds::Instances const& instances);

}  // namespace odradek::kafka::serving
