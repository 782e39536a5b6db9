// Regular expressions over names: of the topics that a group subscribes to, of transactional ids.
// The whole name must match.
//
// Kafka reads them in two ways. Brokers do it with RE2/J (KIP-848, since 4.0); clients and tools
// that choose by themselves do it with java.util.regex. Here RE2 reads both. For names of topics
// the two mean the same, but for what java.util.regex alone has: that is refused by its name.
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
    // `wire`: like `broker`, with a lower size limit for the pattern of an external client.
    enum class ReadBy : std::uint8_t { broker, client, wire };

    explicit NamePattern(std::string_view text, ReadBy by = ReadBy::broker);
    ~NamePattern();
    NamePattern(NamePattern&&) noexcept;
    NamePattern& operator=(NamePattern&&) noexcept;

    // What is wrong with it, in the words of RE2/J: "missing closing )"; empty: nothing.
    std::string const& problem() const { return problem_; }
    bool is_too_large() const;
    bool matches(std::string_view name) const;  // Nothing does if there is a problem.

private:
    std::unique_ptr<re2::RE2 const> compiled_;
    std::string problem_;
};

// What a client subscribes to: the names that match, ascending, without Kafka's own topics
// (exclude.internal.topics).
std::vector<std::string> topics_matching(std::string_view pattern,
                                         std::vector<std::string_view> const& names);

}  // namespace odradek::kafka
