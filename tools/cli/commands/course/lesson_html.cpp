#include "tools/cli/commands/course/lesson_html.h"

#include <string_view>

#include <fmt/format.h>

#include "tools/cli/report/page.h"

namespace odradek::lessons {

namespace {

using Kind = Node::Kind;
using Address = std::function<std::string(std::string const&)>;

std::string_view tag_of(Kind kind)
{
    switch (kind) {
    case Kind::paragraph:
        return "p";
    case Kind::quote:
        return "blockquote";
    case Kind::bullets:
        return "ul";
    case Kind::numbers:
        return "ol";
    case Kind::item:
        return "li";
    case Kind::table:
        return "table";
    case Kind::row:
        return "tr";
    case Kind::head_cell:
        return "th";
    case Kind::cell:
        return "td";
    case Kind::details:
        return "details";
    case Kind::summary:
        return "summary";
    case Kind::code:
        return "code";
    case Kind::emphasis:
        return "em";
    case Kind::strong:
        return "strong";
    default:
        return "";
    }
}

void add_html(std::string& html, Node const& node, Address const& address)
{
    std::string tag{tag_of(node.kind)};
    std::string href;
    switch (node.kind) {
    case Kind::text:
        html += report::html_text(node.text);
        return;
    case Kind::rule:
        html += "<hr>";
        return;
    case Kind::line_break:
        html += "<br>";
        return;
    case Kind::code_block:
        html += "<pre>" + report::html_text(plain_text_of(node)) + "</pre>";
        return;
    case Kind::heading:
        // The lesson's title is the page's second-level heading.
        tag = node.level <= 2 ? "h3" : "h4";
        break;
    case Kind::link:
        href = address(node.text);
        tag = href.empty() ? "" : "a";
        break;
    default:
        break;
    }
    if (!href.empty())
        html += fmt::format("<a href=\"{}\">", report::html_text(href));
    else if (!tag.empty())
        html += "<" + tag + ">";
    for (Node const& child : node.children)
        add_html(html, child, address);
    if (!tag.empty())
        html += "</" + tag + ">";
}

}  // namespace

std::string lesson_html(Node const& page, Address const& address)
{
    std::string html;
    for (Node const& node : page.children)
        if (node.kind != Kind::heading || node.level > 1)
            add_html(html, node, address);
    return html;
}

}  // namespace odradek::lessons
