// CPU time, for budgets and reports. It never influences a run.
#pragma once

#include <cstdint>
#include <ctime>

namespace odradek::cli {

inline std::int64_t thread_cpu_us()
{
    timespec now{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return std::int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1000;
}

// Also counts the child processes that have ended. The children's share is per process, so it is
// too high while other threads run programs.
std::int64_t thread_and_children_cpu_us();

}  // namespace odradek::cli
