#include "tools/cli/report/page.h"

#include <cstdint>

#include "model/base/text/utf8.h"
#include "sim/ensure.h"

namespace odradek::report {

static constexpr std::uint32_t replacement = 0xfffd;  // The Unicode replacement character.

// Replaces `old` between `opening` and `closing`. That sequence occurs once in the page.
static void fill_placeholder(std::string& page, std::string_view opening, std::string_view old,
                             std::string_view closing, std::string const& text)
{
    std::string const marker = std::string(opening) + std::string(old) + std::string(closing);
    std::size_t const at = page.find(marker);
    ENSURE(at != std::string::npos, "the page template contains every placeholder");
    page.replace(at + opening.size(), old.size(), text);
}

std::string html_text(std::string_view text)
{
    std::string html;
    while (!text.empty()) {
        std::size_t const valid_bytes = kafka::utf8_until(text);
        for (char const c : text.substr(0, valid_bytes))
            switch (c) {
            case '&':
                html += "&amp;";
                break;
            case '<':
                html += "&lt;";
                break;
            case '>':
                html += "&gt;";
                break;
            case '"':
                html += "&quot;";
                break;
            case '\r':
                html += "&#13;";  // HTML parsers would convert it to a line feed.
                break;
            case '\0':
                kafka::append_utf8(html, replacement);
                break;
            default:
                html += c;
            }
        text.remove_prefix(valid_bytes);
        if (!text.empty()) {
            kafka::append_utf8(html, replacement);
            text.remove_prefix(1);
        }
    }
    return html;
}

std::string json_in_script(std::string_view json)
{
    std::string safe;
    safe.reserve(json.size());
    for (std::size_t i = 0; i < json.size(); ++i) {
        // U+2028 and U+2029 end lines of JavaScript, though not of JSON.
        std::string_view const three = json.substr(i, 3);
        if (json[i] == '<') {
            safe += "\\u003c";
        } else if (three == "\u2028" || three == "\u2029") {
            safe += three == "\u2028" ? "\\u2028" : "\\u2029";
            i += 2;
        } else {
            safe += json[i];
        }
    }
    return safe;
}

std::string report_page(ReportData const& data)
{
    std::string page(empty_page());
    // Insert the data last, because it may contain the other placeholders.
    fill_placeholder(page, "<title>", "odradek", "</title>", html_text(data.title) + " - odradek");
    fill_placeholder(page, "<pre id=\"text\">", "", "</pre>", html_text(data.text));
    fill_placeholder(page, "<script type=\"application/json\" id=\"report\">", "", "</script>",
                     json_in_script(report_json(data)));
    return page;
}

}  // namespace odradek::report
