// One JSON value of a history, as nlohmann/json has parsed it: a flat list of its brackets, names
// and scalars, each with its position. The caller states which token it expects next, and any
// other one is thrown as Malformed. A tree would lack the positions, and allocate for each record.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "model/analysis/history/malformed.h"

namespace odradek::kafka::history {

// Describes the token that begins at `at`, such as "a number" or "the end of the line".
std::string describe_json_token(std::string_view line, std::size_t at);

class JsonTokens {
public:
    // Parses the value that begins at `at`, and returns the position of the text after it.
    // The tokens refer to `line`.
    std::size_t parse(std::string_view line, std::size_t at);

    // The first character of the next token, and its position in the line.
    char peek() const { return line_[here()]; }
    std::size_t here() const { return tokens_.at(next_).at; }
    // Continues with the token at this position.
    void go_to(std::size_t at);

    // Each consumes the next token if it matches.
    bool take(char bracket);
    bool take_null() { return take('n'); }
    // `where` completes the message, as in "at the end of the send".
    void expect(char bracket, char const* where);
    void expect_another_element(char const* where) const;

    // A string, number, true, false or null as JSON. Equal strings have the same escapes.
    std::string_view scalar(char const* what);
    // The same for a string, without its quotes.
    std::string_view text(char const* what);
    std::int64_t integer(char const* what);
    // Skips any value, with its contents.
    void skip();

private:
    class Collector;
    struct Token {
        std::size_t at{0};
        std::string_view json;
    };

    [[noreturn]] void fail_to_find(std::string const& expected) const;

    std::string_view line_;
    std::vector<Token> tokens_;
    std::deque<std::string> rewritten_;  // The strings that had escapes.
    std::size_t next_{0};
};

}  // namespace odradek::kafka::history
