// Text encodings, through Boost.Nowide. All text in the program is UTF-8.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::kafka {

// Converts the bytes of a text file to UTF-8, without a byte order mark. The mark decides the
// encoding, and a file without one is UTF-8. Its invalid bytes are kept, so that the parser can
// report their line, or ignore them in a comment.
std::string decode_text(std::string_view bytes);
bool has_utf16_mark(std::string_view bytes);
inline constexpr std::string_view utf8_mark = "\xef\xbb\xbf";
inline bool has_byte_order_mark(std::string_view bytes)
{
    return bytes.starts_with(utf8_mark) || has_utf16_mark(bytes);
}

std::string utf16_to_utf8(std::u16string_view units);  // A lone surrogate becomes U+FFFD.
std::string latin1_to_utf8(std::string_view bytes);
void append_utf8(std::string& text, std::uint32_t character);

// The length of the longest valid UTF-8 prefix.
std::size_t utf8_until(std::string_view text);
// Replaces each invalid byte with U+FFFD.
std::string valid_utf8(std::string_view text);

}  // namespace odradek::kafka
