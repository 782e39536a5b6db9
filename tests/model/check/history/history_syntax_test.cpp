// Tests the less common syntax of EDN and JSON histories.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/analysis/history/edn.h"
#include "model/analysis/history/json_tokens.h"
#include "model/analysis/history/reader.h"
#include "tests/model/check/history/told.h"

namespace odradek::tests::history_syntax_test {

using namespace odradek::kafka::history;

namespace {

struct Row {
    std::string text;
    std::string expected;
};

// A truncated last line is only a warning, so the two kinds of error must not be confused.
template <class Parse>
void check_rows(Parse const& parse, std::vector<Row> const& rows)
{
    for (Row const& row : rows) {
        std::string result;
        try {
            result = parse(row.text);
        } catch (Malformed const& error) {
            result = error.at_end ? "truncated" : "error at " + std::to_string(error.at);
        }
        CAPTURE(row.text);
        CHECK(result == row.expected);
    }
}

}  // namespace

TEST_CASE("EDN is translated to JSON, or rejected at the position of the error")
{
    check_rows(json_of_edn, {
                                {R"([#"a+" ##Inf])", R"(["a+","Inf"])"},
                                {"[1 #_[2 3] 4]", "[1,4]"},
                                {"{:a 1} 2", "error at 7"},
                                {"{:a}", "error at 3"},
                                {"{:a [1", "truncated"},
                                {R"({:a "b\")", "truncated"},
                                {std::string(100, '['), "truncated"},
                                {std::string(200, '['), "error at 101"},
                            });
}

TEST_CASE("a discarded EDN value may come last")
{
    check_rows(json_of_edn, {{"[1 #_2]", "[1]"}, {"{:a 1 #_#_:b 2} #_3", R"({"a":1})"}});
}

TEST_CASE("equal JSON strings are read as equal values, and invalid scalars are rejected")
{
    auto const scalar = [](std::string const& text) {
        JsonTokens json;
        json.parse(text, 0);
        return std::string(json.scalar("a value"));
    };
    check_rows(scalar, {
                           {R"("\t\u0009")", R"("\u0009\u0009")"},
                           {R"("\ud83d\ude00")", "\"\U0001f600\""},
                           {R"("\ud83d\u0078")", "error at 7"},
                           {"\"a\tb\"", "error at 2"},
                           {"-1.5E+3,", "-1.5E+3"},
                           {"1e,", "error at 2"},
                           {"1e", "truncated"},
                           {"tru,", "error at 0"},
                           {"tru", "truncated"},
                           {"[1]", "error at 0"},
                           {"12", "12"},
                           {std::string(100, '['), "truncated"},
                           {std::string(1'000'000, '['), "error at 101"},
                       });
}

TEST_CASE("EDN lines are sorted by index or time, and a malformed line is still reported")
{
    auto const poll = [](std::string const& moment, std::string const& record) {
        return "{" + moment + " :process 0 :type :ok :f :poll :value [[:poll {:x [" + record +
               "]}]]}\n";
    };
    auto const first_finding = [](std::string const& text) {
        History history;
        Reader reader("history.edn", history);
        reader.read_in_any_order(text);
        if (!reader.good())
            return "error in line " + std::to_string(reader.complaints().front().line);
        return std::string(kafka::history::test::found(history).find("nonmonotonic-poll") !=
                                   std::string::npos
                               ? "backwards"
                               : "forwards");
    };
    check_rows(
        first_finding,
        {
            {poll(":index 1", "[1 :b]") + poll(":index 0", "[0 :a]"), "forwards"},
            {poll(":index 0", "[1 :b]") + poll(":index 1", "[0 :a]"), "backwards"},
            // Lines with equal times keep their order.
            {poll(":time 5", "[0 :a]") + poll(":time 5", "[1 :b]"), "forwards"},
            {poll(":time 5", "[1 :b]") + poll(":time 5", "[0 :a]"), "backwards"},
            {poll(":index 1", "[1 :b]") + "{:a}\n" + poll(":index 0", "[0 :a]"), "error in line 2"},
        });
}

}  // namespace odradek::tests::history_syntax_test
