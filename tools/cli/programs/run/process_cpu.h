// Reads the CPU time of running processes from /proc.
#pragma once

#include <chrono>
#include <optional>

#include <sys/types.h>

namespace odradek::cli {

// Includes all descendants, running or waited for. Empty if the process or /proc is missing.
std::optional<std::chrono::milliseconds> process_tree_cpu(pid_t root);

}  // namespace odradek::cli
