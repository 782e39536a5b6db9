#include "model/base/text/name_pattern.h"

#include <doctest/doctest.h>

#include <string>

namespace odradek::tests::name_pattern_test {

using namespace odradek::kafka;

TEST_CASE("an expression matches whole names")
{
    struct Row {
        char const* text;
        char const* name;
        bool matches;
    };
    for (Row const& row : {
             Row{"orders", "orders", true},
             Row{"orders", "orders-eu", false},
             Row{"order", "orders", false},
             Row{"orders.*", "orders-eu", true},
             Row{"^orders$", "orders", true},
             Row{"orders|returns", "returns", true},
             Row{"(eu|us)-(orders|returns)", "us-returns", true},
             Row{"(eu|us)-(orders|returns)", "uk-returns", false},
             Row{"(?:eu|us)?orders", "orders", true},
             Row{"(?i)orders", "Orders", true},
             Row{"t-[0-3]", "t-2", true},
             Row{"t-[^0-3]", "t-2", false},
             Row{"t-[]a]", "t-]", true},
             Row{"t\\.\\d+", "t.42", true},
             Row{"t\\.\\d+", "t-42", false},
             Row{"\\w{2,3}", "abcd", false},
             Row{"(a*)*b", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaac", false},
             Row{"a{x}", "a{x}", true},
             Row{"", "", true},
         }) {
        CAPTURE(std::string(row.text));
        CAPTURE(std::string(row.name));
        NamePattern const pattern(row.text);
        CHECK(pattern.problem().empty());
        CHECK(pattern.matches(row.name) == row.matches);
    }
}

TEST_CASE("an invalid expression gets RE2/J's error message, with any release of RE2")
{
    struct Row {
        char const* text;
        char const* problem;
    };
    for (Row const& row : {
             Row{"orders(", "missing closing )"},
             Row{"orders)", "missing closing )"},
             Row{"orders[a-z", "missing closing ]"},
             Row{"a**", "invalid nested repetition operator"},
             Row{"*", "missing argument to repetition operator"},
             Row{"[z-a]", "invalid character class range"},
             Row{"a\\", "trailing backslash at end of expression"},
             Row{"\\q", "invalid escape sequence"},
             Row{"\\C", "invalid escape sequence"},
             Row{"a(?=b)", "invalid or unsupported Perl syntax"},
             Row{"a{1001}", "invalid repeat count"},
         }) {
        CAPTURE(std::string(row.text));
        NamePattern const pattern(row.text);
        CHECK(pattern.problem() == row.problem);
        CHECK_FALSE(pattern.matches("a"));
    }
}

TEST_CASE("a group of an expression may have a name, written in either way")
{
    CHECK(NamePattern("(?<region>eu|us)-orders").matches("eu-orders"));
    CHECK(NamePattern("(?P<region>eu|us)-orders").matches("us-orders"));
    CHECK(NamePattern("[(?<]+").matches("<?("));
    CHECK_FALSE(NamePattern("[(?<]+").matches("P"));
}

TEST_CASE("a client's pattern that needs java.util.regex is rejected, naming the feature")
{
    struct Row {
        char const* text;
        char const* problem;
    };
    for (Row const& row : {
             Row{"orders(?!-test).*", "lookahead"},
             Row{".*(?<!-test)", "lookbehind"},
             Row{"(?>a|ab)c", "an atomic group"},
             Row{"a*+b", "possessive repetition"},
             Row{"[a-z&&[^t]]+", "a character class intersection"},
             Row{"[a[0-9]]", "a nested character class"},
             Row{"(eu|us)-\\1", "\\1"},
         }) {
        CAPTURE(std::string(row.text));
        NamePattern const pattern(row.text, NamePattern::ReadBy::client);
        CHECK(pattern.problem() ==
              std::string(row.problem) + " is specific to java.util.regex and is not simulated");
        CHECK_FALSE(pattern.matches("a"));
    }
    CHECK(NamePattern("\\Q*+\\E[*+]\\*+", NamePattern::ReadBy::client).matches("*++**"));
}

TEST_CASE("a pattern subscription excludes Kafka's internal topics")
{
    CHECK(topics_matching(".*", {"returns", "__consumer_offsets", "orders"}) ==
          std::vector<std::string>{"orders", "returns"});
}

}  // namespace odradek::tests::name_pattern_test
