// A lesson's page as a tree: what GitHub's Markdown has of headings, paragraphs, code, tables,
// lists, links and emphasis, and answers that are shown when one asks (<details>). Any other HTML
// is text.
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
    std::string text{};  // Of text; of a link: where it leads.
    unsigned level{0};   // Of a heading; of numbers: the first.
    std::vector<Node> children{};
};

// UserError (65), naming `path`, if the page is nested too deeply.
Node read_markdown(std::string_view page, std::string const& path);

// All text in it, without its form.
std::string plain_words(Node const& node);

}  // namespace odradek::lessons
