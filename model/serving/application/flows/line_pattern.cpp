#include "model/serving/application/flows/line_pattern.h"

#include <algorithm>
#include <set>

namespace odradek::kafka::serving {

namespace {

constexpr std::size_t max_placeholder_bytes = 256;

char folded_letter(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
bool is_value_quote(char c) { return c == '"' || c == '\''; }

bool is_word_byte(char c)
{
    return (folded_letter(c) >= 'a' && folded_letter(c) <= 'z') || (c >= '0' && c <= '9') ||
           c == '_';
}

bool splits_word(std::string_view line, std::size_t at)
{
    return at > 0 && at < line.size() && is_word_byte(line[at - 1]) && is_word_byte(line[at]);
}

// librdkafka logs "0 partially-sent requests", which must not match "sent {id}".
bool continues_hyphenated_word(std::string_view line, std::size_t at)
{
    auto const is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
    return at >= 2 && is_lower(line[at - 2]) && line[at - 1] == '-' && is_lower(line[at]);
}

bool is_in_token(std::string_view line, std::size_t at)
{
    auto const is_plain = [&](std::size_t i) {
        return i < line.size() && (is_word_byte(line[i]) || line[i] == '-' ||
                                   static_cast<unsigned char>(line[i]) >= 0x80);
    };
    return is_plain(at) || (at > 0 && is_plain(at - 1) && is_plain(at + 1) &&
                            std::string_view{".:/@+"}.find(line[at]) != std::string_view::npos);
}

// The length of the token at the start of the text, including its quotes.
std::size_t quoted_token_length(std::string_view text)
{
    bool const is_quoted = !text.empty() && is_value_quote(text.front());
    std::size_t end = is_quoted ? 1 : 0;
    while (is_in_token(text, end))
        ++end;
    if (!is_quoted)
        return end;
    return end < text.size() && text[end] == text.front() ? end + 1 : 0;
}

}  // namespace

LinePattern::LinePattern(std::string_view pattern)
{
    for (;;) {
        std::size_t const id = pattern.find("{id}");
        std::size_t const next = std::min(id, pattern.find("{key}"));
        texts_.emplace_back(pattern.substr(0, next));
        if (next == std::string_view::npos)
            break;
        if (next == id)
            id_index_ = texts_.size() - 1;
        pattern.remove_prefix(pattern.find('}', next) + 1);
    }
    for (std::string const& text : texts_) {
        auto const word = std::find_if(text.begin(), text.end(), is_word_byte);
        if (first_word_.empty())
            first_word_.assign(word, std::find_if_not(word, text.end(), is_word_byte));
    }
}

std::optional<LinePattern::Match> LinePattern::match_at(std::string_view line,
                                                        std::size_t& at) const
{
    bool const starts_with_value = texts_.front().empty();
    if (splits_word(line, at) || continues_hyphenated_word(line, at) ||
        (starts_with_value && at > 0 && is_in_token(line, at - 1)))
        return std::nullopt;
    Match match;
    std::size_t end = at + texts_.front().size();
    for (std::size_t i = 0; i + 1 < texts_.size(); ++i) {
        std::string const& next = texts_[i + 1];
        std::string_view const rest = line.substr(end, max_placeholder_bytes + next.size() + 2);
        std::size_t const length = next.empty() ? quoted_token_length(rest) : rest.find(next, 1);
        std::string_view value = rest.substr(0, length);
        if (length == 0 || length > max_placeholder_bytes ||
            value.find_first_of(" \t\r") != std::string_view::npos ||
            (i == 0 && starts_with_value && quoted_token_length(value) != length))
            return std::nullopt;
        if (length > 2 && is_value_quote(value.front()) && value.back() == value.front())
            value = value.substr(1, length - 2);
        (i == id_index_ ? match.id : match.key.emplace()) = value;
        end += length + next.size();
    }
    if (splits_word(line, end))
        return std::nullopt;
    at = end;
    return match;
}

std::vector<LinePattern::Match> LinePattern::find_all(std::string_view line) const
{
    std::vector<Match> matches;
    std::set<std::string> ids;
    for (std::size_t at = line.find(texts_.front()); at < line.size();
         at = line.find(texts_.front(), at)) {
        if (auto match = match_at(line, at); !match)
            ++at;
        else if (ids.insert(match->id).second)
            matches.push_back(std::move(*match));
    }
    return matches;
}

bool LinePattern::resembles(std::string_view line) const
{
    auto const same = [](char a, char b) { return folded_letter(a) == folded_letter(b); };
    return std::search(line.begin(), line.end(), first_word_.begin(), first_word_.end(), same) !=
           line.end();
}

}  // namespace odradek::kafka::serving
