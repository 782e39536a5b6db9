#include "tools/cli/output/plain_text.h"

#include <cstddef>
#include <cstdint>

#include "model/base/text/utf8.h"

namespace odradek::cli {

namespace {

enum class ByteOrder { little, big };

std::string from_utf16(std::string_view bytes, ByteOrder order)
{
    std::string text;
    auto const unit = [&](std::size_t at) -> std::uint32_t {
        auto const first_byte = static_cast<unsigned char>(bytes[at]);
        auto const second_byte = static_cast<unsigned char>(bytes[at + 1]);
        return order == ByteOrder::little ? first_byte | second_byte << 8U
                                          : first_byte << 8U | second_byte;
    };
    for (std::size_t i = 0; i + 1 < bytes.size(); i += 2) {
        std::uint32_t code = unit(i);
        bool const has_second = code >= 0xd800 && code < 0xdc00 && i + 3 < bytes.size();
        if (has_second) {
            code = 0x10000 + ((code - 0xd800) << 10U) + (unit(i + 2) - 0xdc00);
            i += 2;
        }
        kafka::append_utf8(text, code);
    }
    return text;
}

// ASCII text in UTF-16 has a zero in every second byte, whereas UTF-8 text has no zero bytes.
std::string in_utf8(std::string_view bytes)
{
    if (bytes.starts_with("\xff\xfe"))
        return from_utf16(bytes.substr(2), ByteOrder::little);
    if (bytes.starts_with("\xfe\xff"))
        return from_utf16(bytes.substr(2), ByteOrder::big);
    if (bytes.size() > 1 && bytes[0] != '\0' && bytes[1] == '\0')
        return from_utf16(bytes, ByteOrder::little);
    if (bytes.size() > 1 && bytes[0] == '\0' && bytes[1] != '\0')
        return from_utf16(bytes, ByteOrder::big);
    constexpr std::string_view mark = "\xef\xbb\xbf";
    return std::string{bytes.substr(bytes.starts_with(mark) ? mark.size() : 0)};
}

}  // namespace

std::string plain_text(std::string_view bytes)
{
    std::string const text = in_utf8(bytes);
    std::string plain;
    plain.reserve(text.size());
    for (std::size_t i = 0; i < text.size(); ++i) {
        std::string_view const rest = std::string_view(text).substr(i);
        if (rest.starts_with("\r\n"))
            continue;
        if (rest.starts_with("\xc2\xa0")) {  // No-break space.
            plain += ' ';
            ++i;
        } else if (rest.starts_with("\xe2\x80\xaf") || rest.starts_with("\xe2\x80\x8b")) {
            plain += rest[2] == '\xaf' ? " " : "";  // Narrow no-break or zero-width space.
            i += 2;
        } else {
            plain += text[i] == '\r' ? '\n' : text[i];
        }
    }
    return plain;
}

}  // namespace odradek::cli
