// Regular expressions for topic subscriptions and transactional ids. The whole name must match.
//
// Kafka's brokers use RE2/J (KIP-848, since 4.0), while its clients and tools use java.util.regex.
// RE2 implements both here. They agree on topic names, except for constructs specific to
// java.util.regex, which are rejected with an error that names them.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace re2 {
class RE2;
}

namespace odradek::kafka {

class NamePattern {
public:
    // The side that evaluates the pattern, which determines its syntax. `wire` is like `broker`,
    // with a lower size limit for the pattern of an external client.
    enum class ReadBy : std::uint8_t { broker, client, wire };

    explicit NamePattern(std::string_view text, ReadBy by = ReadBy::broker);
    ~NamePattern();
    NamePattern(NamePattern&&) noexcept;
    NamePattern& operator=(NamePattern&&) noexcept;

    // The error in RE2/J's wording, such as "missing closing )". Empty for a valid pattern.
    std::string const& problem() const { return problem_; }
    bool is_too_large() const;
    bool matches(std::string_view name) const;  // Always false for an invalid pattern.

private:
    std::unique_ptr<re2::RE2 const> compiled_;
    std::string problem_;
};

// The matching names in ascending order, without internal topics (exclude.internal.topics).
std::vector<std::string> topics_matching(std::string_view pattern,
                                         std::vector<std::string_view> const& names);

}  // namespace odradek::kafka
