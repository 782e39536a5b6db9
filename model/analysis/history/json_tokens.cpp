#include "model/analysis/history/json_tokens.h"

#include <algorithm>
#include <charconv>
#include <iterator>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/record_bytes/schema_reader.h"

namespace odradek::kafka::history {

namespace {

constexpr std::size_t max_history_depth = 100;
constexpr std::string_view json_blanks = " \t\r\n";
constexpr int json_number_overflow_id = 406;  // nlohmann's json.exception.out_of_range.406

bool is_json_digit(char c) { return c >= '0' && c <= '9'; }
bool begins_json_number(char c) { return c == '-' || is_json_digit(c); }

// The letters at `at`, cut to a length that suits a message.
std::string_view json_word_at(std::string_view line, std::size_t at)
{
    constexpr std::size_t max_letters = 20;
    std::string_view const text = line.substr(at, max_letters);
    return {text.begin(), std::ranges::find_if_not(text, [](char c) {
                return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
            })};
}

// nlohmann's events have no positions, so this input iterator records how far it has read.
struct TrackingIterator : std::iterator_traits<char const*> {
    using iterator_category = std::input_iterator_tag;

    char const** position;

    char operator*() const { return **position; }
    TrackingIterator& operator++()
    {
        ++*position;
        return *this;
    }
    bool operator==(TrackingIterator const& other) const { return *position == *other.position; }
};

}  // namespace

std::string describe_json_token(std::string_view line, std::size_t at)
{
    if (at >= line.size())
        return "the end of the line";
    char const first = line[at];
    if (first == '"')
        return "a string";
    if (first == '[')
        return "a list";
    if (first == '{')
        return "an object";
    if (begins_json_number(first))
        return "a number";
    if (std::string_view const word = json_word_at(line, at); !word.empty())
        return fmt::format("\"{}\"", word);
    return first > ' ' && first <= '~' ? fmt::format("'{}'", first) : "an invalid character";
}

// Receives the events of nlohmann::json::sax_parse().
class JsonTokens::Collector {
public:
    Collector(JsonTokens& into, std::size_t begin)
        : into_(into), line_(into.line_), begin_(begin), end_(begin), read_(line_.data() + begin)
    {
    }

    std::size_t collect()
    {
        char const* last = line_.data() + line_.size();
        nlohmann::json::sax_parse(TrackingIterator{{}, &read_}, TrackingIterator{{}, &last}, this,
                                  nlohmann::json::input_format_t::json, /*strict=*/false);
        return end_;
    }

    bool null() { return add_token(); }
    bool boolean(bool /*value*/) { return add_token(); }
    bool number_integer(std::int64_t /*value*/) { return add_number(); }
    bool number_unsigned(std::uint64_t /*value*/) { return add_number(); }
    bool number_float(auto /*value*/, std::string const& /*text*/) { return add_number(); }
    bool string(std::string const& value) { return add_string(value); }
    bool key(std::string const& name) { return add_string(name); }
    static bool binary(auto const& /*bytes*/) { return false; }
    bool start_object(std::size_t /*size*/) { return open('}'); }
    bool start_array(std::size_t /*size*/) { return open(']'); }
    bool end_object() { return close(); }
    bool end_array() { return close(); }

    // `count` includes the offending character, or the end of the input.
    [[noreturn]] bool parse_error(std::size_t count, std::string const& /*token*/,
                                  nlohmann::json::exception const& error) const
    {
        std::size_t const offending = begin_ + count - 1;
        if (offending >= line_.size())
            throw Malformed{line_.size(), "the line ends in the middle of the operation", {}, true};
        std::size_t const at = std::min(next_start(), offending);
        // A valid token in the wrong place is read to its end. An invalid one is read only up to
        // the offending character.
        std::string_view const token = line_.substr(at, offending + 1 - at);
        if (line_[at] == '"' && !nlohmann::json::accept(token)) {
            if (static_cast<unsigned char>(line_[offending]) < ' ')
                throw Malformed{offending, "the string contains an unescaped control character",
                                "escape the character, for example \\t or \\u0009 for a tab"};
            throw Malformed{line_.rfind('\\', offending - 1), "invalid escape sequence",
                            "write \\\\ for a literal backslash; \\u needs four hexadecimal "
                            "digits, and a surrogate needs its pair"};
        }
        if (begins_json_number(line_[at]) && !is_json_digit(token.back()))
            throw Malformed{offending, "invalid number: expected a digit"};
        if (error.id == json_number_overflow_id)
            throw Malformed{at, "the number is too large"};
        std::string const found = describe_json_token(line_, at);
        if (std::string_view const word = json_word_at(line_, at);
            !word.empty() && word != "true" && word != "false" && word != "null")
            throw Malformed{at, found + " is not valid JSON", "put strings in double quotes"};
        throw Malformed{at, fmt::format("found {}, but expected {}", found, expected_at(at))};
    }

private:
    struct Container {
        char closer{};
        std::size_t items{0};  // In an object, names and values both count.
    };

    // The parser has no events for the blanks and separators between tokens.
    std::size_t next_start() const
    {
        std::size_t at = end_;
        while (at < line_.size() && (line_[at] <= ' ' ? json_blanks.contains(line_[at])
                                                      : line_[at] == ',' || line_[at] == ':'))
            ++at;
        return at;
    }

    std::string expected_at(std::size_t at) const
    {
        if (open_.empty())
            return "a value";
        auto const [closer, items] = open_.back();
        bool const follows_name = closer == '}' && items % 2 == 1;
        if (items == 0 || line_.find_first_of(",:", end_) < at)
            return closer == '}' && !follows_name ? "a field name as a quoted string" : "a value";
        if (follows_name)
            return "':' after the field name";
        return closer == '}' ? "',' or '}' in the object" : "',' or ']' in the list";
    }

    bool add_token() { return add_token(static_cast<std::size_t>(read_ - line_.data())); }
    bool add_token(std::size_t end)
    {
        std::size_t const at = next_start();
        into_.tokens_.push_back({at, line_.substr(at, end - at)});
        end_ = end;
        if (!open_.empty())
            ++open_.back().items;
        return true;
    }
    // The parser has read one character beyond a number, unless the line ends there.
    bool add_number()
    {
        auto const end = static_cast<std::size_t>(read_ - line_.data());
        return add_token(end == line_.size() && is_json_digit(line_.back()) ? end : end - 1);
    }
    bool add_string(std::string const& value)
    {
        add_token();
        // Every escape is longer than its character.
        if (std::string_view& json = into_.tokens_.back().json; json.size() != value.size() + 2)
            json = into_.rewritten_.emplace_back('"' + json_escaped(value) + '"');
        return true;
    }
    bool open(char closer)
    {
        if (open_.size() > max_history_depth)
            throw Malformed{next_start(),
                            fmt::format("lists or objects are nested more than {} levels deep",
                                        max_history_depth)};
        add_token();
        open_.push_back({closer});
        return true;
    }
    bool close()
    {
        add_token();
        open_.pop_back();
        return true;
    }

    JsonTokens& into_;
    std::string_view line_;
    std::size_t begin_;
    std::size_t end_;  // Of the last token.
    char const* read_;
    std::vector<Container> open_;
};

std::size_t JsonTokens::parse(std::string_view line, std::size_t at)
{
    line_ = line;
    tokens_.clear();
    rewritten_.clear();
    next_ = 0;
    return std::min(line.find_first_not_of(json_blanks, Collector(*this, at).collect()),
                    line.size());
}

void JsonTokens::go_to(std::size_t at)
{
    next_ = static_cast<std::size_t>(std::ranges::lower_bound(tokens_, at, {}, &Token::at) -
                                     tokens_.begin());
}

bool JsonTokens::take(char bracket)
{
    bool const matches = peek() == bracket;
    next_ += matches ? 1 : 0;
    return matches;
}

void JsonTokens::expect(char bracket, char const* where)
{
    if (!take(bracket))
        fail_to_find(fmt::format("'{}' {}", bracket, where));
}

void JsonTokens::expect_another_element(char const* where) const
{
    if (peek() == ']')
        fail_to_find(fmt::format("',' {}", where));
}

std::string_view JsonTokens::scalar(char const* what)
{
    if (char const first = peek(); first == '[' || first == ']' || first == '{' || first == '}')
        fail_to_find(fmt::format("{} as a number or string", what));
    return tokens_[next_++].json;
}

std::string_view JsonTokens::text(char const* what)
{
    if (peek() != '"')
        fail_to_find(fmt::format("{} as a quoted string", what));
    std::string_view const json = tokens_[next_++].json;
    return json.substr(1, json.size() - 2);
}

std::int64_t JsonTokens::integer(char const* what)
{
    if (!begins_json_number(peek()))
        fail_to_find(fmt::format("{} as an integer", what));
    auto const [at, json] = tokens_[next_++];
    std::int64_t value = 0;
    char const* const end = json.data() + json.size();
    auto const read = std::from_chars(json.data(), end, value);
    // Data frames write 12 as 12.0.
    std::string_view const rest{read.ptr, end};
    bool const is_whole =
        rest.empty() || (rest.front() == '.' && rest.find_first_not_of('0', 1) == rest.npos);
    if (read.ec != std::errc{} || !is_whole)
        throw Malformed{at, fmt::format("{} is {}, but must be a 64-bit integer", what, json)};
    return value;
}

void JsonTokens::skip()
{
    for (int depth = 0;;) {
        char const first = peek();
        ++next_;
        depth += first == '[' || first == '{' ? 1 : first == ']' || first == '}' ? -1 : 0;
        if (depth == 0)
            return;
    }
}

void JsonTokens::fail_to_find(std::string const& expected) const
{
    throw Malformed{here(), fmt::format("found {}, but expected {}",
                                        describe_json_token(line_, here()), expected)};
}

}  // namespace odradek::kafka::history
