#include "tools/cli/commands/course/lesson_text.h"

#include <algorithm>
#include <numeric>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"

namespace odradek::lessons {

namespace {

using Kind = Node::Kind;

// Characters, not bytes.
std::size_t columns_of(std::string_view text)
{
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) {
        return (static_cast<unsigned char>(c) >> 6) != 2;
    }));
}

std::string cut_front(std::string& text, std::size_t columns)
{
    std::size_t end = 0;
    for (std::size_t seen = 0; end < text.size(); ++end) {
        bool const begins_character = (static_cast<unsigned char>(text[end]) >> 6) != 2;
        if (begins_character && seen++ == columns)
            break;
    }
    std::string front = text.substr(0, end);
    text.erase(0, end);
    return front;
}

bool is_block(Kind kind) { return kind <= Kind::summary; }

std::string inline_text(Node const& node)
{
    std::string text;
    if (node.kind == Kind::text)
        return sim::one_line(node.text);
    if (node.kind == Kind::line_break)
        return " ";
    for (Node const& child : node.children)
        if (!is_block(child.kind))
            text += inline_text(child);
    if (node.kind == Kind::code)
        return "`" + text + "`";
    if (node.kind == Kind::link && node.text.starts_with("http") && node.text != text)
        return text + " (" + node.text + ")";
    return text;
}

// The position for a line break: the last unquoted space before `width`, or else the first one.
std::size_t break_of_command(std::string_view line, std::size_t width)
{
    std::size_t found = std::string_view::npos;
    char quote = 0;
    for (std::size_t i = 0; i < line.size() && (i + 2 <= width || found == std::string_view::npos);
         ++i) {
        if (quote != 0)
            quote = line[i] == quote ? '\0' : quote;
        else if (line[i] == '\'' || line[i] == '"')
            quote = line[i];
        else if (line[i] == '#' && i > 0 && line[i - 1] == ' ')
            break;  // A shell comment.
        else if (line[i] == ' ' && i > 2 && line[i - 1] != ' ')
            found = i;
    }
    return found;
}

class Writer {
public:
    explicit Writer(std::size_t width) : width_(width) {}

    void add(Node const& node, std::size_t margin)
    {
        margin = std::min(margin, width_ / 2);  // Deep nesting must leave room for the text.
        switch (node.kind) {
        case Kind::heading:
            add_heading(node);
            break;
        case Kind::code_block:
            add_code(plain_text_of(node), margin);
            break;
        case Kind::bullets:
        case Kind::numbers:
            add_list(node, margin);
            break;
        case Kind::table:
            add_table(node, margin);
            break;
        case Kind::rule:
            gap();
            text += std::string(width_, '-') + "\n";
            break;
        case Kind::summary:
            gap();
            text += std::string(margin, ' ') + inline_text(node) + ":\n";
            break;
        case Kind::paragraph:
            gap();
            add_words(std::string(margin, ' '), margin, inline_text(node));
            break;
        default:
            for (Node const& child : node.children)
                add(child, margin + (node.kind == Kind::quote ? 2 : 0));
        }
    }

    std::string text;

private:
    void gap()
    {
        if (!text.empty() && !text.ends_with("\n\n"))
            text += '\n';
    }

    void add_words(std::string const& lead, std::size_t margin, std::string_view words)
    {
        text += cli::paragraph(lead, margin, words, width_);
    }

    void add_heading(Node const& node)
    {
        gap();
        std::string const title = inline_text(node);
        add_words({}, 0, title);
        if (node.level <= 2)
            text += std::string(std::min(columns_of(title), width_), node.level == 1 ? '=' : '-') +
                    "\n";
    }

    // Adds a code block of commands and their output.
    void add_code(std::string_view code, std::size_t margin)
    {
        gap();
        std::string const indent(margin + 2, ' ');
        std::size_t const room = width_ - indent.size();
        bool is_command = false;
        while (!code.empty()) {
            std::size_t const end = std::min(code.find('\n'), code.size());
            std::string line;
            for (char const c : code.substr(0, end))
                line += c == '\t' ? "  " : std::string(1, c);
            line = sim::one_line(std::move(line));
            code.remove_prefix(std::min(end + 1, code.size()));
            is_command = is_command || line.starts_with("$ ") || line.starts_with("odradek ");
            while (columns_of(line) > room) {
                std::size_t const at =
                    is_command ? break_of_command(line, room) : std::string_view::npos;
                if (is_command && at == std::string_view::npos)
                    break;  // A single long word is not split.
                if (is_command) {
                    text += indent + line.substr(0, at) + " \\\n";
                    line = "  " + line.substr(at + 1);
                } else {
                    std::string front = cut_front(line, room);
                    std::size_t const blank = front.find_last_of(' ');
                    if (blank != std::string::npos && front.find_first_not_of(' ') < blank) {
                        line.insert(0, front, blank + 1);
                        front.resize(blank);
                    }
                    text += indent + front + "\n";
                    line = "    " + line;
                }
            }
            is_command = is_command && line.ends_with('\\');
            text += line.empty() ? "\n" : indent + line + "\n";
        }
    }

    void add_list(Node const& node, std::size_t margin)
    {
        gap();
        unsigned number = node.level;
        for (Node const& item : node.children) {
            std::string const mark =
                node.kind == Kind::numbers ? fmt::format("{}. ", number++) : "- ";
            std::string const lead = std::string(margin, ' ') + mark;
            if (item.children.size() > 1 && is_block(item.children.back().kind))
                gap();
            bool is_first = true;
            if (std::string const words = inline_text(item); !words.empty()) {
                add_words(lead, lead.size(), words);
                is_first = false;
            }
            for (Node const& child : item.children) {
                if (!is_block(child.kind))
                    continue;
                if (is_first && child.kind == Kind::paragraph)
                    add_words(lead, lead.size(), inline_text(child));
                else
                    add(child, lead.size());
                is_first = false;
            }
        }
    }

    // Uses columns if they fit, and otherwise one line per cell.
    void add_table(Node const& node, std::size_t margin)
    {
        std::vector<std::vector<std::string>> rows;
        std::vector<std::size_t> widths;
        for (Node const& row : node.children) {
            std::vector<std::string>& cells = rows.emplace_back();
            for (Node const& cell : row.children) {
                cells.push_back(inline_text(cell));
                widths.resize(std::max(widths.size(), cells.size()));
                std::size_t& width = widths[cells.size() - 1];
                width = std::max(width, columns_of(cells.back()));
            }
        }
        gap();
        if (std::accumulate(widths.begin(), widths.end(), margin + 2 * widths.size()) <= width_)
            text += cli::aligned_text(rows, "l", margin);
        else
            add_cells(rows, margin);
    }

    void add_cells(std::vector<std::vector<std::string>> const& rows, std::size_t margin)
    {
        for (std::size_t i = 1; i < rows.size(); ++i)
            for (std::size_t cell = 0; cell < rows[i].size(); ++cell) {
                if (rows[i][cell].empty())
                    continue;
                std::string const& head = rows[0][cell];
                std::string const lead(margin + (cell == 0 ? 0 : 4), ' ');
                add_words(lead, lead.size(),
                          (cell == 0 || head.empty() ? "" : head + ": ") + rows[i][cell]);
            }
    }

    std::size_t width_;
};

}  // namespace

std::string lesson_text(Node const& page, std::size_t width)
{
    Writer writer(width);
    writer.add(page, 0);
    return writer.text;
}

}  // namespace odradek::lessons
