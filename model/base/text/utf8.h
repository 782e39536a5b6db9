// UTF-8, as far as readers of texts need it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::kafka {

void append_utf8(std::string& text, std::uint32_t character);
// How far it is UTF-8.
std::size_t utf8_until(std::string_view text);

}  // namespace odradek::kafka
