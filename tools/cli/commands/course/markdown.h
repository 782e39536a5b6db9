// Parses a lesson into a tree. Supports the headings, paragraphs, code, tables, lists, links and
// emphasis of GitHub's Markdown, and <details> for hidden answers. Other HTML is treated as text.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::lessons {

struct Node {
    enum class Kind : std::uint8_t {
        page,
        heading,
        paragraph,
        code_block,
        quote,
        bullets,
        numbers,
        item,
        rule,
        table,
        row,
        head_cell,
        cell,
        details,
        summary,
        text,
        code,
        emphasis,
        strong,
        link,
        line_break,
    };

    Kind kind{Kind::page};
    std::string text{};  // The content of a text node, or a link's target.
    unsigned level{0};   // A heading's level, or a numbered list's first number.
    std::vector<Node> children{};
};

// UserError (65), naming `path`, if the page is nested too deeply.
Node read_markdown(std::string_view page, std::string const& path);

// The node's text without markup.
std::string plain_text_of(Node const& node);

}  // namespace odradek::lessons
