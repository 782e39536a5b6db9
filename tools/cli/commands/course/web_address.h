// Percent-encoding, which makes any file name safe in a URL.
#pragma once

#include <string>
#include <string_view>

namespace odradek::lessons {

std::string percent_encode(std::string_view name);  // "my orders" becomes "my%20orders".
std::string percent_decode(std::string_view part);  // The inverse.

}  // namespace odradek::lessons
