// Formats decimal text as Java formats a double, without floating-point arithmetic.
#pragma once

#include <string>
#include <string_view>

namespace odradek::kafka {

// "1048576.0", "1.0E7". The input must be a valid decimal; its sign is dropped.
std::string java_double(std::string_view decimal);

}  // namespace odradek::kafka
