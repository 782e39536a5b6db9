#include "model/analysis/history/json_cursor.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "model/base/text/utf8.h"

namespace odradek::kafka::history {

namespace {

constexpr int deepest_value = 100;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

// As JSON has to write it between quotes.
void append_escaped(std::string& text, std::uint32_t character)
{
    if (character == '"' || character == '\\') {
        text += '\\';
        text += static_cast<char>(character);
    } else if (character < 0x20) {
        text += fmt::format("\\u{:04x}", character);
    } else {
        append_utf8(text, character);
    }
}

}  // namespace

void JsonCursor::fail_to_find(char punctuation, char const* where)
{
    fail(fmt::format("found {}, but expected '{}' {}", found(), punctuation, where));
}

bool JsonCursor::take_null()
{
    if (peek() != 'n' || text_.substr(at_, 4) != "null")
        return false;
    at_ += 4;
    return true;
}

bool JsonCursor::next_in_list(bool& more)
{
    if (take(']'))
        return false;
    if (more)
        expect(',', "or ']' in the list");
    more = true;
    return true;
}

bool JsonCursor::next_in_object(bool& more)
{
    if (take('}'))
        return false;
    if (more)
        expect(',', "or '}' in the object");
    more = true;
    return true;
}

std::string_view JsonCursor::text(char const* what)
{
    if (peek() != '"')
        fail(fmt::format("found {}, but expected {} as a quoted string", found(), what));
    std::size_t const begin = ++at_;
    for (; at_ < text_.size(); ++at_) {
        char const c = text_[at_];
        if (c == '"')
            return text_.substr(begin, at_++ - begin);
        if (c == '\\')
            break;
        if (static_cast<unsigned char>(c) < 0x20)
            fail("the string contains an unescaped control character",
                 "escape the character, for example \\t or \\u0009 for a tab");
    }
    unescaped_.assign(text_, begin, at_ - begin);
    while (at_ < text_.size() && text_[at_] != '"')
        if (text_[at_] == '\\')
            escape();
        else
            unescaped_ += text_[at_++];
    if (at_ == text_.size())
        fail("the string has no closing quote");
    ++at_;
    return unescaped_;
}

// A backslash and what belongs to it.
void JsonCursor::escape()
{
    auto const four_digits = [&](std::size_t from) {
        std::uint32_t value = 0;
        char const* const begin = text_.data() + std::min(from, text_.size());
        char const* const end = text_.data() + std::min(from + 4, text_.size());
        auto const read = std::from_chars(begin, end, value, 16);
        if (read.ptr != begin + 4) {
            at_ = from + 4 > text_.size() ? text_.size() : at_;
            fail("\\u must be followed by four hexadecimal digits");
        }
        return value;
    };
    constexpr std::string_view signs = "\"\\/bfnrt";
    constexpr std::string_view meant = "\"\\/\b\f\n\r\t";
    char const sign = at_ + 1 < text_.size() ? text_[at_ + 1] : '\0';
    if (std::size_t const known = signs.find(sign); sign != '\0' && known != signs.npos) {
        append_escaped(unescaped_, static_cast<unsigned char>(meant[known]));
        at_ += 2;
        return;
    }
    if (sign == '\0')
        at_ = text_.size();
    if (sign != 'u')
        fail("invalid escape sequence", "write \\\\ for a literal backslash");
    std::uint32_t character = four_digits(at_ + 2);
    at_ += 6;
    bool const is_first_half = character >= 0xd800 && character < 0xdc00;
    if (is_first_half && text_.substr(at_, 2) == "\\u") {
        std::uint32_t const second = four_digits(at_ + 2);
        if (second >= 0xdc00 && second < 0xe000) {
            character = 0x10000 + ((character - 0xd800) << 10) + (second - 0xdc00);
            at_ += 6;
        }
    }
    if (character >= 0xd800 && character < 0xe000)
        character = 0xfffd;  // Half a pair: no character.
    append_escaped(unescaped_, character);
}

std::string_view JsonCursor::number()
{
    std::size_t const begin = at_;
    auto const digits = [&] {
        std::size_t const first = at_;
        while (at_ < text_.size() && is_digit(text_[at_]))
            ++at_;
        return at_ > first;
    };
    auto const take_one_of = [&](std::string_view signs) {
        bool const there = at_ < text_.size() && signs.find(text_[at_]) != signs.npos;
        at_ += there ? 1 : 0;
        return there;
    };
    take_one_of("-");
    bool good = digits();
    if (good && take_one_of("."))
        good = digits();
    if (good && take_one_of("eE")) {
        take_one_of("+-");
        good = digits();
    }
    if (!good)
        fail("invalid number: expected a digit");
    return text_.substr(begin, at_ - begin);
}

std::int64_t JsonCursor::integer(char const* what)
{
    char const next = peek();
    if (next != '-' && !is_digit(next))
        fail(fmt::format("found {}, but expected {} as an integer", found(), what));
    std::size_t const begin = at_;
    std::string_view const digits = number();
    // Data frames write 12 as 12.0.
    std::size_t const point = std::min(digits.find('.'), digits.size());
    bool const is_whole = digits.find_first_not_of('0', point + 1) == digits.npos;
    std::string_view const whole = is_whole ? digits.substr(0, point) : digits;
    std::int64_t value = 0;
    auto const read = std::from_chars(whole.data(), whole.data() + whole.size(), value);
    if (read.ec != std::errc{} || read.ptr != whole.data() + whole.size()) {
        at_ = begin;
        fail(fmt::format("{} is {}, but must be a 64-bit integer", what, digits));
    }
    return value;
}

std::string_view JsonCursor::word()
{
    std::size_t const begin = at_;
    while (at_ < text_.size() && is_letter(text_[at_]))
        ++at_;
    std::string_view const word = text_.substr(begin, at_ - begin);
    if (word != "true" && word != "false" && word != "null") {
        if (at_ == text_.size())
            fail("the line ends in the middle of a literal");
        at_ = begin;
        fail(fmt::format("{} is not valid JSON", found()), "put strings in double quotes");
    }
    return word;
}

std::string_view JsonCursor::scalar(char const* what)
{
    char const next = peek();
    if (next == '-' || is_digit(next))
        return number();
    if (is_letter(next))
        return word();
    if (next != '"')
        fail(fmt::format("found {}, but expected {} as a number or string", found(), what));
    std::size_t const begin = at_;
    std::string_view const inside = text(what);
    if (inside.data() != unescaped_.data())
        return text_.substr(begin, at_ - begin);
    unescaped_.insert(unescaped_.begin(), '"');
    unescaped_ += '"';
    return unescaped_;
}

void JsonCursor::skip() { skip(0); }

void JsonCursor::skip(int depth)
{
    if (depth > deepest_value)
        fail("lists or objects are nested more than 100 levels deep");
    bool more = false;
    if (take('[')) {
        while (next_in_list(more))
            skip(depth + 1);
    } else if (take('{')) {
        while (next_in_object(more)) {
            text("a field name");
            expect(':', "after the field name");
            skip(depth + 1);
        }
    } else {
        scalar("a value");
    }
}

void JsonCursor::end()
{
    if (peek() != '\0' || at_ < text_.size())
        fail(fmt::format("found {} after the end of the object", found()),
             "write one object per line");
}

std::string JsonCursor::found()
{
    char const next = peek();
    if (at_ == text_.size())
        return "the end of the line";
    if (next == '"')
        return "a string";
    if (next == '[')
        return "a list";
    if (next == '{')
        return "an object";
    if (next == '-' || is_digit(next))
        return "a number";
    std::size_t end = at_;
    while (end < text_.size() && end < at_ + 20 && is_letter(text_[end]))
        ++end;
    if (end > at_)
        return fmt::format("\"{}\"", text_.substr(at_, end - at_));
    return static_cast<unsigned char>(next) < 0x80 && static_cast<unsigned char>(next) > 0x20
               ? fmt::format("'{}'", next)
               : "an invalid character";
}

void JsonCursor::fail(std::string message, std::string suggestion)
{
    throw Malformed{std::min(at_, text_.size()), std::move(message), std::move(suggestion),
                    at_ >= text_.size()};
}

}  // namespace odradek::kafka::history
