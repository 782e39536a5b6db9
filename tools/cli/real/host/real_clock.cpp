#include "tools/cli/real/host/real_clock.h"

#include <chrono>

namespace odradek::cli {

namespace {

std::int64_t monotonic_ns()
{
    return std::chrono::duration_cast<std::chrono::nanoseconds>(
               std::chrono::steady_clock::now().time_since_epoch())
        .count();
}

}  // namespace

RealClock::RealClock() : zero_ns_(monotonic_ns()) {}

void RealClock::begin() { zero_ns_ = monotonic_ns(); }

sim::Instant RealClock::now() const { return {monotonic_ns() - zero_ns_}; }

}  // namespace odradek::cli
