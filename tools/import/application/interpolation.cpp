#include "tools/import/application/interpolation.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"

namespace odradek::importer {

constexpr char deferred_mark = '\1';  // load_input() refuses this character.

cli::CommandLine split_compose_command(std::string_view text, Origin const& origin)
{
    static Pattern const piece(R"re((?s)^(?:(\s+)|'([^']*)'|"((?:[^"\\]|\\.)*)")re"
                               R"re(|(`[^`'"]*`|\$\([^()'"]*\)|\\.|[^'"`()\\;&|<>])))re");
    cli::CommandLine line;
    bool in_word = false;
    while (auto const found = piece.consume(text)) {
        if (!std::exchange(in_word, (*found)[1].empty()) && in_word)
            line.words.emplace_back();
        if (!in_word)
            continue;
        std::string& word = line.words.back().append((*found)[2]);
        std::string_view const rest = (*found)[(*found)[3].empty() ? 4 : 3];
        for (std::size_t i = 0; i < rest.size(); ++i) {
            bool const is_escaped = rest[i] == '\\' && i + 1 < rest.size();
            char const c = rest[is_escaped ? ++i : i];
            word += is_escaped && c == 'n' ? '\n' : is_escaped && c == 't' ? '\t' : c;
        }
    }
    line.needs_shell = !text.empty();
    if (line.needs_shell && text.find_first_of(";&|<>") != 0)
        refuse(origin, "the command has an unclosed quote, or an unsupported bracket",
               "write it as a list");
    if (in_word && text.starts_with('>') && line.words.back().find_first_of("0123456789") == 0)
        line.words.pop_back();  // As in 2>file.
    return line;
}

Words split_dockerfile_words(std::string_view text)
{
    static Pattern const word(R"re((?:"(?:[^"\\]|\\.)*"|'[^']*'|\$\{[^}]*\}|\\.|\S)+)re");
    Words words;
    while (auto const found = word.consume(text))
        words.emplace_back(found->front());
    return words;
}

std::string deferred_variable(std::string_view name)
{
    return fmt::format("{}env:{}}}", deferred_mark, name);
}

std::string resolve_deferred(std::string_view text, VariableLookup const& lookup)
{
    static Pattern const variable(R"((?s)^(.*?)(\x01env:([^}]*)\}))");
    std::string result;
    while (auto const found = variable.consume(text))
        result.append((*found)[1]).append(lookup((*found)[3]).value_or(std::string{(*found)[2]}));
    return result.append(text);
}

std::string escape_placeholders(std::string_view text)
{
    static Pattern const placeholder(
        R"((?s)^(.*?)\{((?:bootstrap|brace|data|files|instance|port|registry|tls)\}|env:))");
    std::string result;
    while (auto const found = placeholder.consume(text)) {
        result += (*found)[1];
        result.append(result.ends_with('$') ? "{" : "{brace}").append((*found)[2]);
    }
    return result.append(text);
}

std::string scenario_value(std::string_view text, Origin const& origin)
{
    if (text.find(std::string{'$', deferred_mark}) != text.npos)
        refuse(origin, "a dollar sign directly before a variable of .env is not supported",
               "move it into the variable");
    std::string result = escape_placeholders(text);
    std::ranges::replace(result, deferred_mark, '{');
    return result;
}

}  // namespace odradek::importer
