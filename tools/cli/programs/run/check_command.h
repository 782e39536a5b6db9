// Runs the user's check command, in real time, after the programs have ended.
#pragma once

#include <atomic>
#include <string>

#include "model/base/external/input.h"
#include "tools/cli/host/supervisor/supervisor.h"

namespace odradek::cli {

// Returns a check_result, which is meaningless after an interrupt. A command that times out fails.
// The log is written afterwards, so that a command that searches the logs does not find its own.
kafka::ExternalInput run_check_command(supervisor::Launch launch, std::string const& log_path,
                                       std::atomic<bool> const& interrupted);

}  // namespace odradek::cli
