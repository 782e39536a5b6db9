// The invariants that the checker tests of this process have seen fail.
#pragma once

#include <set>
#include <string>

namespace odradek::tests {

inline std::set<std::string, std::less<>> violated_in_runs;       // Filled in court.h.
inline std::set<std::string, std::less<>> violated_in_histories;  // Filled in history/told.cpp.

}  // namespace odradek::tests
