// Decides when the instances of programs start, and which of them can take HTTP calls.
#pragma once

#include <string>

#include "model/serving/programs/recovery_rounds.h"

namespace odradek::kafka::serving {

// The first entry of the instance's `dependsOn` that is not ready, or an empty string. A program
// counts as ready if one of its instances is, or if all have exited.
std::string awaited_dependency(RecoveryRounds::Instances const& instances,
                               ProgramInstance const& instance);
HttpCaller::Servers ready_servers(RecoveryRounds::Instances const& instances);
// An instance of a program that should be ready and is not, beyond its standbys; or null.
ProgramInstance const* find_unready_instance(RecoveryRounds::Instances const& instances);

}  // namespace odradek::kafka::serving
