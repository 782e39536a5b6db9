// Implements `odradek run FILE --real RELEASE`: runs a scenario on real Kafka and compares the
// result with simulated runs.
#pragma once

#include "tools/exit_code.h"
#include "tools/run/arguments.h"

namespace odradek::cli {

ExitCode run_beside_real(RunArguments const& arguments);

}  // namespace odradek::cli
