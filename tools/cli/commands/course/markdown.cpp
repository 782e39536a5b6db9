#include "tools/cli/commands/course/markdown.h"

#include <algorithm>
#include <array>
#include <utility>

#include <md4c.h>

#include "sim/ensure.h"
#include "tools/cli/host/user_error.h"

namespace odradek::lessons {

namespace {

using Kind = Node::Kind;

// The tree is walked recursively, so its depth is limited.
constexpr std::size_t deepest_nesting = 100;

// Only the innermost open node gains children, so the pointers to open nodes stay valid.
class Tree {
public:
    explicit Tree(Node& page) : open_{&page} {}

    void begin(Kind kind, std::string text = {}, unsigned level = 0)
    {
        std::vector<Node>& children = open_.back()->children;
        children.push_back({kind, std::move(text), level, {}});
        open_.push_back(&children.back());
        too_deep = too_deep || open_.size() > deepest_nesting;
    }
    void end()
    {
        while (open_.back()->kind == Kind::details)  // An unclosed <details>.
            open_.pop_back();
        open_.pop_back();
    }
    void add_text(std::string_view text)
    {
        std::vector<Node>& children = open_.back()->children;
        if (children.empty() || children.back().kind != Kind::text)
            children.push_back({Kind::text, {}, 0, {}});
        children.back().text += text;
    }
    // Adds an HTML block. Only <details> and <summary> are interpreted.
    void add_html(std::string_view block)
    {
        constexpr std::string_view opening = "<details>";
        constexpr std::string_view closing = "</details>";
        if (block.starts_with(opening)) {
            begin(Kind::details);
            block.remove_prefix(opening.size());
            block.remove_prefix(std::min(block.size(), block.find_first_not_of(" \n")));
            constexpr std::string_view summary = "<summary>";
            std::size_t const end = block.find("</summary>");
            if (block.starts_with(summary) && end != std::string_view::npos) {
                begin(Kind::summary);
                add_text(block.substr(summary.size(), end - summary.size()));
                open_.pop_back();
                block.remove_prefix(end + summary.size() + 1);
            }
        } else if (block.starts_with(closing) && open_.back()->kind == Kind::details) {
            open_.pop_back();
            block.remove_prefix(closing.size());
            block.remove_prefix(std::min(block.size(), block.find_first_not_of(" \n")));
            if (block.starts_with(opening)) {
                add_html(block);
                return;
            }
        }
        if (block.find_first_not_of(" \n") == std::string_view::npos)
            return;
        begin(Kind::paragraph);
        add_text(block);
        open_.pop_back();
    }

    // For the parser, which stops at a negative status.
    int status() const { return too_deep ? -1 : 0; }

    bool too_deep{false};
    bool in_html{false};
    std::string html;  // The HTML block being read.

private:
    std::vector<Node*> open_;
};

std::string_view character(std::string_view entity)
{
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 5> known{
        {{"&amp;", "&"}, {"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&nbsp;", "\u00a0"}}};
    for (auto const& [name, decoded] : known)
        if (name == entity)
            return decoded;
    return entity;
}

Kind kind_of(MD_BLOCKTYPE type)
{
    switch (type) {
    case MD_BLOCK_QUOTE:
        return Kind::quote;
    case MD_BLOCK_UL:
        return Kind::bullets;
    case MD_BLOCK_OL:
        return Kind::numbers;
    case MD_BLOCK_LI:
        return Kind::item;
    case MD_BLOCK_HR:
        return Kind::rule;
    case MD_BLOCK_H:
        return Kind::heading;
    case MD_BLOCK_CODE:
        return Kind::code_block;
    case MD_BLOCK_TABLE:
        return Kind::table;
    case MD_BLOCK_TR:
        return Kind::row;
    case MD_BLOCK_TH:
        return Kind::head_cell;
    case MD_BLOCK_TD:
        return Kind::cell;
    default:
        return Kind::paragraph;
    }
}

// The root exists already, and rows are direct children of their table.
bool is_a_node(MD_BLOCKTYPE type)
{
    return type != MD_BLOCK_DOC && type != MD_BLOCK_THEAD && type != MD_BLOCK_TBODY;
}

int enter_block(MD_BLOCKTYPE type, void* detail, void* user_data)
{
    Tree& tree = *static_cast<Tree*>(user_data);
    if (type == MD_BLOCK_HTML) {
        tree.in_html = true;
    } else if (is_a_node(type)) {
        unsigned level = 0;
        if (type == MD_BLOCK_H)
            level = static_cast<MD_BLOCK_H_DETAIL const*>(detail)->level;
        if (type == MD_BLOCK_OL)
            level = static_cast<MD_BLOCK_OL_DETAIL const*>(detail)->start;
        tree.begin(kind_of(type), {}, level);
    }
    return tree.status();
}

int leave_block(MD_BLOCKTYPE type, void* /*detail*/, void* user_data)
{
    Tree& tree = *static_cast<Tree*>(user_data);
    if (type == MD_BLOCK_HTML) {
        tree.in_html = false;
        tree.add_html(std::exchange(tree.html, {}));
    } else if (is_a_node(type)) {
        tree.end();
    }
    return tree.status();
}

int enter_span(MD_SPANTYPE type, void* detail, void* user_data)
{
    Tree& tree = *static_cast<Tree*>(user_data);
    if (type == MD_SPAN_A) {
        MD_ATTRIBUTE const& href = static_cast<MD_SPAN_A_DETAIL const*>(detail)->href;
        tree.begin(Kind::link, std::string(href.text, href.size));
    } else {
        tree.begin(type == MD_SPAN_CODE     ? Kind::code
                   : type == MD_SPAN_STRONG ? Kind::strong
                                            : Kind::emphasis);
    }
    return tree.status();
}

int leave_span(MD_SPANTYPE /*type*/, void* /*detail*/, void* user_data)
{
    static_cast<Tree*>(user_data)->end();
    return 0;
}

int add_text(MD_TEXTTYPE type, MD_CHAR const* begin, MD_SIZE size, void* user_data)
{
    Tree& tree = *static_cast<Tree*>(user_data);
    std::string_view const text(begin, size);
    if (tree.in_html) {
        tree.html += text;
    } else if (type == MD_TEXT_BR) {
        tree.begin(Kind::line_break);
        tree.end();
    } else {
        tree.add_text(type == MD_TEXT_SOFTBR     ? " "
                      : type == MD_TEXT_NULLCHAR ? "\ufffd"
                      : type == MD_TEXT_ENTITY   ? character(text)
                                                 : text);
    }
    return tree.status();
}

}  // namespace

Node read_markdown(std::string_view page, std::string const& path)
{
    Node read;
    Tree tree(read);
    MD_PARSER parser{};
    parser.flags = MD_FLAG_TABLES | MD_FLAG_NOHTMLSPANS;
    parser.enter_block = enter_block;
    parser.leave_block = leave_block;
    parser.enter_span = enter_span;
    parser.leave_span = leave_span;
    parser.text = add_text;
    int const failed = md_parse(page.data(), static_cast<MD_SIZE>(page.size()), &parser, &tree);
    if (tree.too_deep)
        throw cli::UserError{cli::ExitCode::invalid, path,
                             "the page is nested more than " + std::to_string(deepest_nesting) +
                                 " levels deep",
                             "use fewer levels of quotes, lists, emphasis and <details>"};
    ENSURE(failed == 0, "the Markdown parser must accept any text");
    return read;
}

std::string plain_text_of(Node const& node)
{
    if (node.kind == Kind::text)
        return node.text;
    std::string words = node.kind == Kind::line_break ? " " : "";
    for (Node const& child : node.children)
        words += plain_text_of(child);
    return words;
}

}  // namespace odradek::lessons
