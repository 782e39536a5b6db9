#include "model/base/text/name_pattern.h"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>
#include <re2/re2.h>

namespace odradek::kafka {

namespace {

// Calls `visit` with the remaining text at each token. An escape sequence is one token, and so is
// the text between \Q and \E.
template <class Visit>
void for_each_pattern_token(std::string_view text, Visit visit)
{
    bool in_class = false;
    for (std::size_t at = 0; at < text.size();) {
        std::string_view const rest = text.substr(at);
        visit(rest, in_class);
        if (rest.starts_with("\\Q")) {
            at = std::min(text.find("\\E", at), text.size());
        } else if (rest.front() == '\\') {
            at += 2;
        } else if (rest.front() == '[' && !in_class) {
            in_class = true;
            at += rest.starts_with("[^") ? 2 : 1;
            at += text.substr(at, 1) == "]" ? 1 : 0;  // A leading ']' is a literal.
        } else {
            in_class = in_class && rest.front() != ']';
            ++at;
        }
    }
}

struct Construct {
    std::string_view prefix;
    std::string_view name;
};

constexpr std::array only_in_java{
    Construct{"(?=", "lookahead"},
    Construct{"(?!", "lookahead"},
    Construct{"(?<=", "lookbehind"},
    Construct{"(?<!", "lookbehind"},
    Construct{"(?>", "an atomic group"},
    Construct{"*+", "possessive repetition"},
    Construct{"++", "possessive repetition"},
    Construct{"?+", "possessive repetition"},
    Construct{"}+", "possessive repetition"},
};
constexpr std::array only_in_java_character_classes{
    Construct{"[", "a nested character class"},
    Construct{"&&", "a character class intersection"},
};
constexpr std::string_view escapes_in_both_dialects = "dDsSwWbBAzQEtnrfax";

// Describes the first construct that RE2 lacks or reads differently from java.util.regex, if any.
std::string unsupported_java_construct(std::string_view text)
{
    std::string found;
    for_each_pattern_token(text, [&found](std::string_view rest, bool in_class) {
        if (!found.empty())
            return;
        auto const search = [&](auto const& constructs) {
            for (Construct const& construct : constructs)
                if (rest.starts_with(construct.prefix))
                    found = construct.name;
        };
        if (in_class)
            search(only_in_java_character_classes);
        else
            search(only_in_java);
        bool const is_word = rest.size() > 1 && std::isalnum(static_cast<unsigned char>(rest[1]));
        if (rest.front() == '\\' && is_word &&
            escapes_in_both_dialects.find(rest[1]) == std::string_view::npos)
            found = rest.substr(0, 2);
    });
    return found;
}

// Translates from RE2/J, which lacks \C and accepts "(?<name>x)", unlike older releases of RE2.
std::string translate_to_re2(std::string_view text)
{
    std::string translated;
    std::size_t copied = 0;
    for_each_pattern_token(text, [&](std::string_view rest, bool in_class) {
        std::size_t const at = text.size() - rest.size();
        if (!in_class && rest.starts_with("(?<")) {
            translated += text.substr(copied, at - copied);
            translated += "(?P";
            copied = at + 2;
        } else if (rest.starts_with("\\C")) {
            translated += text.substr(copied, at - copied);
            translated += "\\y";  // An invalid escape in both dialects.
            copied = at + 2;
        }
    });
    return translated += text.substr(copied);
}

// RE2's own error messages vary between releases.
std::string_view re2j_error_text(re2::RE2::ErrorCode code)
{
    using RE2 = re2::RE2;
    switch (code) {
    case RE2::NoError:
        return {};
    case RE2::ErrorBadEscape:
        return "invalid escape sequence";
    case RE2::ErrorBadCharClass:
        return "invalid character class";
    case RE2::ErrorBadCharRange:
        return "invalid character class range";
    case RE2::ErrorMissingBracket:
        return "missing closing ]";
    case RE2::ErrorMissingParen:
    case RE2::ErrorUnexpectedParen:
        return "missing closing )";
    case RE2::ErrorTrailingBackslash:
        return "trailing backslash at end of expression";
    case RE2::ErrorRepeatArgument:
        return "missing argument to repetition operator";
    case RE2::ErrorRepeatSize:
        return "invalid repeat count";
    case RE2::ErrorRepeatOp:
        return "invalid nested repetition operator";
    case RE2::ErrorBadPerlOp:
        return "invalid or unsupported Perl syntax";
    case RE2::ErrorBadNamedCapture:
        return "invalid named capture";
    default:
        return "the expression is too large or is not valid UTF-8";
    }
}

}  // namespace

NamePattern::NamePattern(std::string_view text, ReadBy by)
{
    if (by == ReadBy::client)
        problem_ = unsupported_java_construct(text);
    if (!problem_.empty()) {
        problem_ += " is specific to java.util.regex and is not simulated";
        return;
    }
    re2::RE2::Options options(re2::RE2::Quiet);
    options.set_never_capture(true);
    // 256 KiB are about 20,000 instructions, depending on RE2's release. A few counted repetitions
    // make millions, which would stall a server for seconds.
    options.set_max_mem(by == ReadBy::wire ? 256 << 10 : 64 << 20);
    compiled_ = std::make_unique<re2::RE2 const>(translate_to_re2(text), options);
    problem_ = re2j_error_text(compiled_->error_code());
}

NamePattern::~NamePattern() = default;
NamePattern::NamePattern(NamePattern&&) noexcept = default;
NamePattern& NamePattern::operator=(NamePattern&&) noexcept = default;

bool NamePattern::is_too_large() const
{
    return compiled_ && compiled_->error_code() == re2::RE2::ErrorPatternTooLarge;
}

bool NamePattern::matches(std::string_view name) const
{
    return problem_.empty() && re2::RE2::FullMatch(name, *compiled_);
}

std::vector<std::string> topics_matching(std::string_view pattern,
                                         std::vector<std::string_view> const& names)
{
    // org.apache.kafka.common.internals.Topic
    constexpr std::array<std::string_view, 3> internal_topics{
        "__consumer_offsets", "__share_group_state", "__transaction_state"};
    NamePattern const compiled(pattern);
    std::vector<std::string> matching;
    for (std::string_view const name : names)
        if (std::find(internal_topics.begin(), internal_topics.end(), name) ==
                internal_topics.end() &&
            compiled.matches(name))
            matching.emplace_back(name);
    std::sort(matching.begin(), matching.end());
    return matching;
}

}  // namespace odradek::kafka
