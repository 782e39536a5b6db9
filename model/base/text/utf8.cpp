#include "model/base/text/utf8.h"

#include <iterator>

#include <boost/nowide/utf/convert.hpp>

namespace odradek::kafka {

namespace utf = boost::nowide::utf;

bool has_utf16_mark(std::string_view bytes)
{
    return bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff");
}

std::string decode_text(std::string_view bytes)
{
    if (!has_utf16_mark(bytes))
        return std::string{bytes.substr(bytes.starts_with(utf8_mark) ? utf8_mark.size() : 0)};
    std::size_t const high = bytes.front() == '\xff' ? 1 : 0;
    auto const byte = [&](std::size_t at) { return static_cast<unsigned char>(bytes[at]); };
    std::u16string units;
    for (std::size_t at = 2; at + 1 < bytes.size(); at += 2)
        units += static_cast<char16_t>(byte(at + high) << 8U | byte(at + 1 - high));
    return utf16_to_utf8(units);
}

std::string utf16_to_utf8(std::u16string_view units)
{
    return utf::convert_string<char>(units.data(), units.data() + units.size());
}

std::string latin1_to_utf8(std::string_view bytes)
{
    std::string text;
    for (char const byte : bytes)
        append_utf8(text, static_cast<unsigned char>(byte));
    return text;
}

void append_utf8(std::string& text, std::uint32_t character)
{
    utf::utf_traits<char>::encode(character, std::back_inserter(text));
}

std::size_t utf8_until(std::string_view text)
{
    for (auto next = text.begin(); next != text.end();)
        if (auto const at = next;
            !utf::is_valid_codepoint(utf::utf_traits<char>::decode(next, text.end())))
            return static_cast<std::size_t>(at - text.begin());
    return text.size();
}

std::string valid_utf8(std::string_view text)
{
    std::string valid;
    for (std::size_t end = utf8_until(text); end < text.size(); end = utf8_until(text)) {
        valid.append(text.substr(0, end)).append("\ufffd");
        text.remove_prefix(end + 1);
    }
    return valid.append(text);
}

}  // namespace odradek::kafka
