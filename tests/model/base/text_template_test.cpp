#include "model/base/text/text_template.h"

#include <doctest/doctest.h>

namespace odradek::tests::text_template_test {

using namespace odradek::kafka;

namespace {

TextTemplate::Facts const facts{17, "customer-4", "shop[0]", 1'732'266'307'012, 3};

std::string made_of(std::string const& text)
{
    std::string made;
    TextTemplate(text).write(facts, made);
    return made;
}

}  // namespace

TEST_CASE("places of a template are filled with what is known of the record")
{
    CHECK(made_of("{number} {number:5} {key} {sender}") == "17 00017 customer-4 shop[0]");
    CHECK(made_of("{time}") == "2024-11-22T09:05:07.012Z");
    CHECK(made_of("{integer:-3--3}{pick:tea}") == "-3tea");
}

TEST_CASE("a brace that begins no place is a brace, as JSON needs it")
{
    CHECK(made_of(R"({"order": {number}, "of": {"by": "{key}"}})") ==
          R"({"order": 17, "of": {"by": "customer-4"}})");
    CHECK(made_of(R"({pick:{"a"\: 1\}})") == R"({"a": 1})");
}

TEST_CASE("how long a text is can be told without making it")
{
    for (char const* text :
         {"", "plain", "{number}", "{number:12}{key}", "{time}{sender}", "{integer:1-99999}",
          R"({"item": "{pick:tea|peppermint|x}", "n": {integer:-7-70000}})"}) {
        CAPTURE(text);
        CHECK(TextTemplate(text).size(facts) == made_of(text).size());
    }
}

TEST_CASE("what is drawn differs from record to record and is the same each time")
{
    TextTemplate const text("{integer:1-1000000}");
    std::string first, again, other;
    text.write(facts, first);
    text.write(facts, again);
    TextTemplate::Facts next = facts;
    ++next.number;
    text.write(next, other);
    CHECK(first == again);
    CHECK(first != other);
}

TEST_CASE("a mistake in a template is told with what would be right")
{
    struct Row {
        char const* text;
        char const* said;
    };
    for (Row const& row : {
             Row{"{numbr}", "did you mean"},
             Row{"{number", "has no closing brace"},
             Row{"{number:x}", "{number:8}"},
             Row{"{integer:5-1}", "{integer:1-500}"},
             Row{"{pick}", "{pick:tea|mint}"},
             Row{"{key:3}", "takes no argument"},
         }) {
        CAPTURE(row.text);
        CHECK(TextTemplate::parse(row.text).problem.find(row.said) != std::string::npos);
    }
}

}  // namespace odradek::tests::text_template_test
