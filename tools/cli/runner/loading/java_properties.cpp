#include "tools/cli/runner/loading/java_properties.h"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>

#include "model/base/text/utf8.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

constexpr std::string_view java_blanks = " \t\f";

class PropertiesReader {
public:
    PropertiesReader(std::string_view text, std::string const& file) : rest_(text), file_(file) {}

    std::vector<std::pair<std::string, std::string>> read()
    {
        std::vector<std::pair<std::string, std::string>> properties;
        while (!rest_.empty()) {
            std::string const line = logical_line();
            if (line.empty())
                continue;
            std::size_t end = 0;
            while (end < line.size() && java_blanks.find(line[end]) == std::string_view::npos &&
                   line[end] != '=' && line[end] != ':')
                end += line[end] == '\\' ? 2 : 1;
            end = std::min(end, line.size());
            // The separator is whitespace, or one = or : with optional whitespace around it.
            std::size_t begin = std::min(line.find_first_not_of(java_blanks, end), line.size());
            if (begin < line.size() && (line[begin] == '=' || line[begin] == ':'))
                begin = std::min(line.find_first_not_of(java_blanks, begin + 1), line.size());
            properties.emplace_back(unescape(line.substr(0, end)), unescape(line.substr(begin)));
        }
        return properties;
    }

private:
    std::string_view take_line()
    {
        std::size_t const end = std::min(rest_.find_first_of("\r\n"), rest_.size());
        std::string_view line = rest_.substr(0, end);
        bool const is_crlf = rest_.substr(end).starts_with("\r\n");
        rest_.remove_prefix(std::min(rest_.size(), end + (is_crlf ? 2 : 1)));
        ++line_number_;
        line.remove_prefix(std::min(line.find_first_not_of(java_blanks), line.size()));
        return line;
    }
    // Empty for a comment or a blank line.
    std::string logical_line()
    {
        std::string_view line = take_line();
        if (line.empty() || line.front() == '#' || line.front() == '!')
            return {};
        std::string joined;
        for (;;) {
            std::size_t const last = line.find_last_not_of('\\');
            std::size_t const slashes =
                line.size() - (last == std::string_view::npos ? 0 : last + 1);
            bool const continues = slashes % 2 == 1;
            joined += line.substr(0, line.size() - (continues ? 1 : 0));
            if (!continues || rest_.empty())
                return joined;
            line = take_line();
        }
    }
    std::uint32_t code_at(std::string const& text, std::size_t at) const
    {
        std::uint32_t code = 0;
        for (std::size_t i = at; i < at + 4; ++i) {
            char const c = i < text.size() ? text[i] : ' ';
            std::size_t const digit =
                std::string_view("0123456789abcdef")
                    .find(c >= 'A' && c <= 'F' ? static_cast<char>(c - 'A' + 'a') : c);
            if (digit == std::string_view::npos)
                throw UserError{ExitCode::invalid, fmt::format("{}:{}", file_, line_number_),
                                "\\u must be followed by four hexadecimal digits",
                                "for example, \\u00e9"};
            code = code * 16 + static_cast<std::uint32_t>(digit);
        }
        return code;
    }
    std::string unescape(std::string const& text) const
    {
        std::string result;
        std::u16string units;  // Consecutive \u escapes, because a surrogate pair takes two.
        for (std::size_t i = 0; i < text.size(); ++i) {
            if (text.compare(i, 2, "\\u") == 0) {
                units += static_cast<char16_t>(code_at(text, i + 2));
                i += 5;
                continue;
            }
            result += kafka::utf16_to_utf8(std::exchange(units, {}));
            if (text[i] != '\\') {
                result += text[i];
            } else if (++i < text.size()) {
                std::size_t const known = std::string_view("tnrf").find(text[i]);
                result += known == std::string_view::npos ? text[i] : "\t\n\r\f"[known];
            }
        }
        return result + kafka::utf16_to_utf8(units);
    }

    std::string_view rest_;
    std::string const& file_;
    int line_number_{0};
};

}  // namespace

std::string decode_java_properties(std::string_view bytes)
{
    return kafka::has_byte_order_mark(bytes) ? kafka::decode_text(bytes)
                                             : kafka::latin1_to_utf8(bytes);
}

std::vector<std::pair<std::string, std::string>> read_java_properties(std::string_view text,
                                                                      std::string const& file)
{
    return PropertiesReader(text, file).read();
}

}  // namespace odradek::cli
