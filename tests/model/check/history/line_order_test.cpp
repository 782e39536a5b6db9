// Tests that a history is checked in event order, regardless of the order of its lines.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "model/analysis/history/reader.h"
#include "tests/model/check/history/told.h"

namespace odradek::kafka::history::test {

namespace {

struct CheckResult {
    std::string errors;  // "2:1 problem; remedy"
    std::string found;   // The anomalies, without the operations' lines.
};

CheckResult check_text(std::string const& text)
{
    History history;
    Reader first("x.ndjson", history);
    first.read(text);
    first.end();
    std::vector<Diagnostic> complaints = first.complaints();
    if (first.is_out_of_order()) {
        history = History{};
        Reader second("x.ndjson", history);
        second.read_in_any_order(text);
        complaints = second.complaints();
    }
    CheckResult result;
    for (Diagnostic const& one : complaints)
        result.errors +=
            fmt::format("{}:{} {}; {}\n", one.line, one.column, one.message, one.suggestion);
    if (result.errors.empty())
        result.found = found(history);
    return result;
}

std::string sent(int process, std::string const& moment, std::string const& value, int offset)
{
    std::string const begin =
        fmt::format(R"({{"process":{},{},"f":"send","value":)", process, moment);
    return fmt::format("{}[[\"send\",\"x\",[{},\"{}\"]]],\"type\":\"ok\"}}\n", begin, offset,
                       value);
}

std::string polled(int process, std::string const& moment, std::string const& value, int offset)
{
    return fmt::format("{{\"process\":{},{},\"type\":\"ok\",\"f\":\"poll\",\"value\":"
                       "[[\"poll\",{{\"x\":[[{},\"{}\"]]}}]]}}\n",
                       process, moment, offset, value);
}

std::string begun(int process, std::string const& moment, std::string const& value)
{
    return fmt::format("{{\"process\":{},{},\"type\":\"invoke\",\"f\":\"send\",\"value\":"
                       "[[\"send\",\"x\",\"{}\"]]}}\n",
                       process, moment, value);
}

std::string without_last_line_end(std::string text) { return text.substr(0, text.size() - 1); }

std::string const sends =
    sent(0, R"("index":0,"time":10)", "a", 0) + sent(0, R"("index":1,"time":20)", "b", 1);

}  // namespace

TEST_CASE("lines in any order are sorted by their index")
{
    std::string const a = polled(1, R"("index":3)", "a", 0);
    std::string const b = polled(1, R"("index":2)", "b", 1);
    std::string const writes = sent(0, R"("index":0)", "a", 0) + sent(0, R"("index":1)", "b", 1);
    CHECK(check_text(writes + b + a).found == "nonmonotonic-poll x=b..a -1 in 3 after 2\n");
    CHECK(check_text(a + b + writes).found == "nonmonotonic-poll x=b..a -1 in 3 after 2\n");
}

TEST_CASE("histories of several clients, each numbered from 0, are merged by time")
{
    std::string const reads =
        polled(1, R"("index":0,"time":15)", "a", 0) + polled(1, R"("index":1,"time":25)", "b", 1);
    std::string const backwards =
        polled(1, R"("index":0,"time":35)", "b", 1) + polled(1, R"("index":1,"time":45)", "a", 0);
    for (std::string const& text :
         {sends + reads, reads + sends, without_last_line_end(sends) + reads,
          "\xef\xbb\xbf" + sends + "\xef\xbb\xbf" + reads}) {
        CAPTURE(text);
        CheckResult const all = check_text(text);
        CHECK(all.errors == "");
        CHECK(all.found == "");
    }
    CHECK(check_text(backwards + sends).found == "nonmonotonic-poll x=b..a -1 in 1 after 0\n");
}

TEST_CASE("a duplicate line is rejected with both line numbers")
{
    std::string const again = sent(0, R"("index":0,"time":10)", "a", 0);
    CHECK(check_text(sends + again).errors ==
          "3:1 this operation duplicates line 1; remove one of the two lines\n");
    std::string const timed = begun(0, R"("time":10)", "a") + sent(0, R"("time":11)", "a", 0);
    CHECK(check_text(timed + timed).errors ==
          "3:1 this operation duplicates line 1; remove one of the two lines\n"
          "4:1 this operation duplicates line 2; remove one of the two lines\n");
}

TEST_CASE("lines whose order cannot be determined are rejected")
{
    CHECK(check_text(sent(0, R"("index":0)", "a", 0) + polled(1, R"("index":0)", "a", 0)).errors ==
          "2:1 index 0 is also used on line 1, and the order cannot be determined unless every "
          "line has a time; add \"time\" to every line, in nanoseconds from a single clock\n");
    CHECK(check_text(sent(0, R"("index":5)", "a", 0) + sent(0, R"("x":0)", "c", 2) +
                     sent(0, R"("index":3)", "b", 1))
              .errors.find("2:1 the lines are not in chronological order") == 0);
}

TEST_CASE("lines keep their order if an invocation and its completion share an index")
{
    // Two concurrent operations. If they were sequential, b would have to come first.
    std::string const text = begun(0, R"("index":0)", "a") + begun(1, R"("index":1)", "b") +
                             sent(0, R"("index":0)", "a", 1) + sent(1, R"("index":1)", "b", 0) +
                             polled(2, R"("index":2)", "b", 0);
    CHECK(check_text(text).errors == "");
}

TEST_CASE("what happened within one tick of a coarse clock counts as concurrent")
{
    // The read's line comes first, but equal timestamps do not prove that it preceded the write.
    std::string const read = polled(1, R"("time":5)", "a", 0);
    std::string const write = begun(0, R"("time":5)", "a") + sent(0, R"("time":5)", "a", 0);
    std::string const later = begun(2, R"("time":4)", "b") + sent(2, R"("time":4)", "b", 1);
    CHECK(check_text(read + write + later).errors == "");
    CHECK(check_text(read + write + later).found.find("realtime") == std::string::npos);
}

TEST_CASE("an index that contradicts the time is rejected")
{
    std::string const text =
        sent(0, R"("index":0,"time":20)", "a", 0) + sent(1, R"("index":1,"time":10)", "b", 1);
    CHECK(check_text(text).errors.find("2:1 this operation has a higher index") == 0);
}

TEST_CASE("clients that share a process number are asked for one each")
{
    std::string const text = begun(0, R"("time":10)", "a") + sent(0, R"("time":30)", "a", 0) +
                             begun(0, R"("time":20)", "b") + sent(0, R"("time":40)", "b", 1);
    CHECK(check_text(text).errors.find("give each client its own process numbers") !=
          std::string::npos);
}

}  // namespace odradek::kafka::history::test
