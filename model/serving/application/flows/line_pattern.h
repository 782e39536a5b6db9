// Finds a pattern such as "billed {id} for {key}" anywhere in a printed line.
//
// A placeholder is a name in braces, such as {id}. One between two texts extends to the first
// occurrence of the second, and contains no white space. At either end of the pattern it matches a
// token: letters, digits, non-ASCII bytes, "_" and "-", joined by single characters of ".:/@+".
// Quotes around a value are not part of it. A match neither begins nor ends inside a word, and does
// not begin after the hyphen of a lower-case word. A value has at most 256 bytes.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::kafka::serving {

class LinePattern {
public:
    struct Match {
        std::string id;
        std::optional<std::string> key;
    };

    explicit LinePattern(std::string_view pattern);

    // One match for each distinct ID: a structured log may repeat its message within a line.
    std::vector<Match> find_all(std::string_view line) const;
    // True if the line contains the first word of the pattern, in any case.
    bool resembles(std::string_view line) const;

private:
    // Advances `at` to the end of the match.
    std::optional<Match> match_at(std::string_view line, std::size_t& at) const;

    std::vector<std::string> texts_;  // Before, between and after the placeholders.
    std::size_t id_index_{0};
    std::string first_word_;
};

}  // namespace odradek::kafka::serving
