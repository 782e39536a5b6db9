// Goes through one JSON text from front to back and builds nothing: who reads says what must come
// next. What is not there is thrown as Malformed, with its place.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::kafka::history {

// A mistake of who wrote the text.
struct Malformed {
    std::size_t at{0};         // Bytes from the beginning.
    std::string message{};     // What is wrong, without full stop.
    std::string suggestion{};  // What would be right; may be empty.
    bool at_end{false};        // The text ends where more would have to come.
};

class JsonCursor {
public:
    explicit JsonCursor(std::string_view text) : text_(text) {}

    // What comes next, without blanks before it; 0: nothing.
    char peek()
    {
        while (at_ < text_.size() && is_blank(text_[at_]))
            ++at_;
        return at_ < text_.size() ? text_[at_] : '\0';
    }
    // Where that is.
    std::size_t here()
    {
        peek();
        return at_;
    }
    void go_back(std::size_t at) { at_ = at; }
    // Takes it if it comes next.
    bool take(char punctuation)
    {
        if (peek() != punctuation)
            return false;
        ++at_;
        return true;
    }
    // `where`: for the message, as in "after a field".
    void expect(char punctuation, char const* where)
    {
        if (!take(punctuation))
            fail_to_find(punctuation, where);
    }
    // Takes `null` if it comes next.
    bool take_null();

    // For lists and objects: `more` is false before the first member. Takes the closing sign and
    // says false when there is none.
    bool next_in_list(bool& more);
    bool next_in_object(bool& more);  // And then a name and a colon have to come.

    // What stands between the quotes, as JSON writes it with the fewest escapes: equal texts are
    // equal. Lasts until the next text.
    std::string_view text(char const* what);
    std::int64_t integer(char const* what);
    // A number, text, true, false or null, as JSON writes it. Lasts until the next text.
    std::string_view scalar(char const* what);
    void skip();  // Any value.
    void end();   // Nothing else may come.

    [[noreturn]] void fail(std::string message, std::string suggestion = {});

private:
    static bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }
    [[noreturn]] void fail_to_find(char punctuation, char const* where);
    std::string_view number();
    std::string_view word();
    void escape();
    void skip(int depth);
    // "a number", "the end of the line"
    std::string found();

    std::string_view text_;
    std::size_t at_{0};
    std::string unescaped_;
};

}  // namespace odradek::kafka::history
