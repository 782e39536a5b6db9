#include "model/serving/formats/program_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/text/utf8.h"

namespace odradek::kafka::serving {

// The size of the first character, or 0 if it is invalid or a control character.
static std::size_t printable_character_size(std::string_view bytes)
{
    auto const lead = static_cast<unsigned char>(bytes[0]);
    if (lead < 0x80)
        return lead >= 0x20 && lead != 0x7f ? 1 : 0;
    std::size_t const size = lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
    if (utf8_until(bytes.substr(0, size)) != size)
        return 0;
    bool const is_c1_control = lead == 0xc2 && static_cast<unsigned char>(bytes[1]) < 0xa0;
    return is_c1_control ? 0 : size;
}

std::string exit_status_text(std::int32_t status)
{
    return status >= 0 ? fmt::format("exited with status {}", status)
                       : fmt::format("was terminated by signal {}", -std::int64_t{status});
}

std::string printable_line(std::string_view bytes, std::size_t max_bytes)
{
    std::string text;
    while (!bytes.empty() && text.size() < max_bytes) {
        std::size_t const size = printable_character_size(bytes);
        if (size != 0)
            text += bytes.substr(0, size);
        else if (bytes[0] == '\t')
            text += ' ';
        else if (bytes[0] != '\n')
            text += fmt::format("\\x{:02x}", static_cast<unsigned char>(bytes[0]));
        else if (bytes.size() > 1)
            text += " | ";
        bytes.remove_prefix(size != 0 ? size : 1);
    }
    return bytes.empty() ? text : text + "...";
}

std::string joined_message(MessageParts const& parts)
{
    return fmt::format("{}{}{}{}{}", parts.title, parts.detail.empty() ? "" : "; ", parts.detail,
                       parts.quoted_lines.empty() ? "" : " ", fmt::join(parts.quoted_lines, " | "));
}

std::string without_ansi_sequences(std::string_view line)
{
    std::string plain;
    for (std::size_t at = 0; at < line.size(); ++at) {
        if (!line.substr(at).starts_with("\x1b[")) {
            plain += line[at];
            continue;
        }
        at += 2;
        while (at < line.size() && line[at] >= ' ' && line[at] < '@')
            ++at;
    }
    return plain;
}

}  // namespace odradek::kafka::serving
