#include "model/scenario/input/other_format.h"

#include <algorithm>

namespace odradek::kafka {

namespace {

constexpr std::string_view import_or_convert_yaml =
    "import a deployment or client settings with `odradek new --from FILE`, or convert a scenario "
    "with `yq -o json`";

bool is_key_letter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
           c == '_' || c == '-';
}

std::optional<OtherFormat> by_first_bytes(std::string_view text)
{
    auto const begins = [&](std::string_view bytes) { return text.starts_with(bytes); };
    if (begins("\x1f\x8b"))
        return OtherFormat{0, 2, "the file is compressed", "decompress it with `gunzip`"};
    if (begins("PK\x03\x04"))
        return OtherFormat{0, 4, "the file is a zip archive", "unpack it first"};
    if (text.substr(0, 4).contains('\0'))
        return OtherFormat{0, 2, "the file has zero bytes, as binary data and UTF-16 do",
                           "save it as UTF-8"};
    return std::nullopt;
}

}  // namespace

std::optional<OtherFormat> other_format(std::string_view text)
{
    if (auto const known = by_first_bytes(text))
        return known;
    // The first line that is neither empty nor a comment.
    std::size_t at = text.starts_with("\xef\xbb\xbf") ? 3 : 0;
    while (true) {
        at = std::min(text.find_first_not_of(" \t\r\n", at), text.size());
        if (at == text.size())
            return std::nullopt;
        if (text[at] != '#' && text[at] != '!')
            break;
        at = std::min(text.find('\n', at), text.size());
    }
    if (text.substr(at, 3) == "```")
        return OtherFormat{at, 3, "expected JSON, but the file is Markdown",
                           "keep only the contents of the ``` code block"};
    if (text[at] == '<')
        return OtherFormat{at, 1, "expected JSON, but the file is XML or HTML", {}};
    if (text.substr(at, 3) == "---")
        return OtherFormat{at, 3, "expected JSON, but the file is YAML", import_or_convert_yaml};
    std::size_t end = at;
    while (end < text.size() && is_key_letter(text[end]))
        ++end;
    std::size_t const next = std::min(text.find_first_not_of(" \t", end), text.size());
    if (end == at || next == text.size())
        return std::nullopt;
    if (text[next] == '=')
        return OtherFormat{at, end - at, "expected JSON, but the file is a properties file",
                           "create a scenario from it with `odradek new --from FILE`"};
    bool const is_yaml = text[next] == ':' && (next + 1 == text.size() ||
                                               std::string_view{" \t\r\n"}.find(text[next + 1]) !=
                                                   std::string_view::npos);
    if (is_yaml)
        return OtherFormat{at, end - at, "expected JSON, but the file is YAML",
                           import_or_convert_yaml};
    return std::nullopt;
}

}  // namespace odradek::kafka
