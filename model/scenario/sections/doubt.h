// A doubt is a known difference between a scenario and the real system that can hide a failure.
// A run within its scope can fail, but cannot pass.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::kafka {

enum class DoubtScope : std::uint8_t { all, faults, rolling_restart, zones };

inline constexpr std::string_view doubt_scope_names = "all faults rolling-restart zones";

struct Doubt {
    std::string reason;  // With its place and remedy.
    DoubtScope scope{DoubtScope::all};

    bool operator==(Doubt const&) const = default;
};

}  // namespace odradek::kafka
