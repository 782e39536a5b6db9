// Names in the addresses of pages: whatever a file is called, its address is one.
#pragma once

#include <string>
#include <string_view>

namespace odradek::lessons {

std::string in_address(std::string_view name);    // "my orders" as "my%20orders".
std::string from_address(std::string_view part);  // And back.

}  // namespace odradek::lessons
