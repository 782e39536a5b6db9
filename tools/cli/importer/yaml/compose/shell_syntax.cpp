#include "tools/cli/importer/yaml/compose/shell_syntax.h"

#include <algorithm>
#include <utility>

#include "tools/cli/importer/input/input_error.h"
#include "tools/cli/importer/input/pattern.h"
#include "tools/cli/importer/yaml/field_reader.h"

namespace odradek::importer {

namespace {

class ShellSplitter {
public:
    explicit ShellSplitter(std::string_view script) : rest_(script) {}

    std::vector<ShellStatement> split()
    {
        static Pattern const ignored(R"(^(?:[\t\x20]+|\\\n|#.*))");
        static Pattern const redirection(R"(^\d?(<<<|<<-?|>>|[<>][&|]?)[\t\x20]*)");
        static Pattern const parentheses(R"(^\([\t\x20]*\))");
        static Pattern const separator(R"(^(?:&&|\|\||[;&|()\n]))");
        while (!rest_.empty()) {
            if (auto const space = ignored.find(rest_)) {
                take(space->front().size());
            } else if (auto const found = redirection.find(rest_)) {
                take(found->front().size());
                redirect((*found)[1], take_word());
            } else if (auto const pair = parentheses.find(rest_)) {
                take(pair->front().size());
                if (current_.words.size() == 1)
                    current_.words.insert(current_.words.begin(), "function");
                end_statement("");
            } else if (auto const end = separator.find(rest_)) {
                end_statement(take(end->front().size()));
            } else {
                add_word();
            }
        }
        end_statement("");
        return std::move(statements_);
    }

private:
    std::string_view take(std::size_t size)
    {
        std::string_view const taken = rest_.substr(0, size);
        rest_.remove_prefix(taken.size());
        line_ += static_cast<std::int32_t>(std::ranges::count(taken, '\n'));
        return taken;
    }

    std::string take_word()
    {
        constexpr std::string_view separators = " \t\n;&|()<>";
        std::size_t end = 0;
        while (end < rest_.size() && (separators.find(rest_[end]) == std::string_view::npos ||
                                      (end > 0 && rest_.substr(end - 1, 2) == "=(")))
            end = end_of_shell_token(rest_, end);
        return std::string{take(end)};
    }

    void add_word()
    {
        Words& words = current_.words;
        if (words.empty())
            current_.line = line_;
        words.push_back(take_word());
        if (equals_one_of(words[0], {"{", "}", "!", "if", "then", "elif", "else", "fi", "while",
                                     "until", "do", "done", "esac"}) ||
            (words[0] == "function" && words.size() == 2) ||
            (words[0] == "case" && words.size() == 3))
            end_statement("");
    }

    void redirect(std::string_view operation, std::string target)
    {
        std::erase_if(target, [](char c) { return c == '"' || c == '\'' || c == '\\'; });
        if (operation == "<<" || operation == "<<-")
            terminator_ = target;
        else if (operation == ">" || operation == ">>")
            current_.writes_file = current_.writes_file || !target.starts_with("/dev/");
    }

    void end_statement(std::string_view separator)
    {
        bool const is_chained = separator == "&&" || separator == "||";
        if (!current_.words.empty()) {
            bool const is_test =
                current_.follows_test || equals_one_of(current_.words[0], {"[", "[[", "test"});
            statements_.push_back(std::exchange(current_, {}));
            current_.follows_test = is_chained && is_test;
        }
        while (separator == "\n" && !terminator_.empty() && !rest_.empty()) {
            std::string_view const line = take(std::min(rest_.find('\n'), rest_.size()) + 1);
            if (trim(line) == terminator_)
                terminator_.clear();
            else if (!statements_.empty())
                statements_.back().here_document += line;
        }
    }

    std::string_view rest_;
    std::int32_t line_{0};
    std::string terminator_;  // Of a here-document that begins on the next line.
    ShellStatement current_;
    std::vector<ShellStatement> statements_;
};

}  // namespace

std::vector<ShellStatement> shell_statements(std::string_view script)
{
    return ShellSplitter(script).split();
}

std::size_t end_of_shell_token(std::string_view text, std::size_t start)
{
    std::string closers;  // The innermost one is last.
    std::size_t i = start;
    do {
        char const c = text[i++];
        char const closer = closers.empty() ? '\0' : closers.back();
        char const next = i < text.size() ? text[i] : '\0';
        if (c == closer && !closers.empty()) {
            closers.pop_back();
        } else if (closer == '\'') {
            continue;
        } else if (c == '\\') {
            ++i;
        } else if (c == '$' && (next == '(' || next == '{')) {
            closers += text[i++] == '(' ? ')' : '}';
        } else if (c == '`' || (closer != '"' && (c == '"' || c == '\'' || c == '('))) {
            closers += c == '(' ? ')' : c;
        }
    } while (!closers.empty() && i < text.size());
    return std::min(i, text.size());
}

}  // namespace odradek::importer
