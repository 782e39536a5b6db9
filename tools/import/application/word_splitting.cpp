#include "tools/import/application/word_splitting.h"

#include <utility>

#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"

namespace odradek::importer {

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

}  // namespace odradek::importer
