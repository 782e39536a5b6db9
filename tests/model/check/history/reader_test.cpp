#include <algorithm>

#include <doctest/doctest.h>

#include "model/analysis/history/progress.h"
#include "model/analysis/history/reader.h"
#include "model/check/history/writer.h"
#include "tests/model/check/history/told.h"

namespace odradek::kafka::history::test {

namespace {

struct Read {
    History history;
    std::string said;  // "2:7 error: what; what would be right"
};

Read read(std::string_view text, std::size_t piece = 1000)
{
    Read result;
    Reader reader("x.ndjson", result.history);
    for (; !text.empty(); text.remove_prefix(std::min(piece, text.size())))
        reader.read(text.substr(0, piece));
    reader.end();
    for (Diagnostic const& one : reader.complaints())
        result.said += std::to_string(one.line) + ":" + std::to_string(one.column) +
                       (one.severity == Severity::error ? " error: " : " warning: ") + one.message +
                       (one.suggestion.empty() ? "" : "; ") + one.suggestion + "\n";
    return result;
}

std::string const skips =
    R"({"index":0,"time":5,"process":0,"type":"invoke","f":"send","value":[["send","x","a"],["send","x","b"],["send","x",3]]}
{"index":1,"time":6,"process":0,"type":"ok","f":"send","value":[["send","x",[0,"a"]],["send","x",[1,"b"]],["send","x",[null,3]]]}
{"index":2,"time":7,"process":1,"type":"invoke","f":"poll","value":[["poll"]]}
{"index":3,"time":8,"process":1,"type":"ok","f":"poll","value":[["poll",{"x":[[0,"a"]]}],["poll",{"x":[[2,3]]}]]}
{"index":4,"time":8,"process":2,"type":"ok","f":"poll","value":[["poll",{"x":[[1,"b"]]}]]}
)";
std::string const found_skips = "int-poll-skip x=a..3 +2 past b in 3\n";

std::string replaced(std::string text, std::string_view what, std::string_view with)
{
    for (std::size_t at = text.find(what); at != text.npos; at = text.find(what, at + with.size()))
        text.replace(at, what.size(), with);
    return text;
}

}  // namespace

TEST_CASE("a history is read line by line, wherever its text is cut")
{
    for (std::size_t const piece : {1U, 7U, 100U, 10000U}) {
        CAPTURE(piece);
        Read const all = read(skips, piece);
        CHECK(all.said == "");
        CHECK(found(all.history) == found_skips);
    }
}

TEST_CASE("what does not matter in JSON does not matter here")
{
    std::string const with_mark = "\xef\xbb\xbf" + skips;
    std::string const of_windows = replaced(skips, "\n", "\r\n");
    std::string const with_gaps = replaced(replaced(skips, ",", " , "), "\n", "\n\n  \n");
    std::string const last_line_open = skips.substr(0, skips.size() - 1);
    std::string const escaped = replaced(skips, "\"a\"", R"("\u0061")");
    // Fields in another order, and some that nobody has asked for.
    std::string const others = replaced(
        replaced(skips, R"("process":1,"type":"ok","f":"poll",)", R"("error":["x",{"y":null}],)"),
        R"([[2,3]]}]]})", R"([[2,3]]}]],"f":"poll","type":"ok","process":1})");
    for (std::string const& text :
         {with_mark, of_windows, with_gaps, last_line_open, escaped, others}) {
        CAPTURE(text);
        Read const all = read(text);
        CHECK(all.said == "");
        CHECK(found(all.history) == found_skips);
    }
}

TEST_CASE("a key is the same as a number and as a text, which it has to be in an object")
{
    Read const all = read(R"(
{"process":0,"type":"ok","f":"send","value":[["send",11,[537,641]]]}
{"process":1,"type":"ok","f":"poll","value":[["poll",{"11":[[537,641]]}]]})");
    CHECK(all.said == "");
    CHECK(all.history.keys() == 1);
    CHECK(all.history.text(KeyId{0}) == "11");
    CHECK(find_anomalies(all.history, {}).kinds().empty());
}

TEST_CASE("a value that is a number is another one than the text of its digits")
{
    Read const all = read(R"(
{"process":0,"type":"ok","f":"send","value":[["send","x",[1,"7"]]]}
{"process":1,"type":"ok","f":"poll","value":[["poll",{"x":[[1,7]]}]]})");
    CHECK(all.history.messages() == 2);
}

TEST_CASE("what is no client's is passed over, and so is what says nothing of messages")
{
    Read const all = read(R"({"process":"nemesis","type":"info","f":"kill","value":{"n1":"killed"}}
{"f":"start-partition","value":"majority","type":"info","process":"nemesis"}
{"process":3,"type":"invoke","f":"crash","value":null}
{"process":3,"type":"info","f":"crash","value":null}
{"process":4,"type":"ok","f":"debug-topic-partitions","value":{"x":{"a":1}}})");
    CHECK(all.said == "");
    CHECK(all.history.size() == 0);
}

TEST_CASE("who does not say in the end what was sent has sent what it began with")
{
    Read const all = read(R"({"process":0,"type":"invoke","f":"send","value":[["send","x","a"]]}
{"process":0,"type":"info","f":"send","value":null,"error":"timeout"}
{"process":1,"type":"ok","f":"poll","value":[["poll",{"x":[[1,"a"]]}]]})");
    CHECK(find_anomalies(all.history, {}).kinds().empty());
}

TEST_CASE("whole numbers are read as data frames write them")
{
    Read const all = read(R"({"index":0.0,"time":5.0,"process":0.0,"type":"ok","f":"send",)"
                          R"("value":[["send","x",[0.0,"a"]]]})");
    CHECK(all.said == "");
    CHECK(all.history.size() == 1);
}

TEST_CASE("rebalances are known by both spellings")
{
    for (std::string const name : {"rebalance_log", "rebalance-log"}) {
        std::string const text =
            replaced(skips, R"([[2,3]]}]])",
                     R"([[2,3]]}]],")" + name + R"(":[{"node":1,"keys":["y"]},{"keys":["x"]}])");
        CHECK(found(read(text).history) == "");
    }
}

TEST_CASE("a file that breaks off in its last line is read without it")
{
    std::string const last =
        R"({"process":3,"type":"ok","f":"send","value":[["send","y",[12,"é\u0061"]]]})";
    for (std::size_t size = 1; size < last.size(); ++size) {
        CAPTURE(size);
        Read const all = read(skips + last.substr(0, size));
        CHECK(all.said.find("6:") == 0);
        CHECK(all.said.find("warning: the file is truncated here") != std::string::npos);
        CHECK(all.history.size() == 3);
        // With more behind it, it is a mistake.
        CHECK(read(last.substr(0, size) + "\n" + skips).said.find(" error: ") != std::string::npos);
    }
}

TEST_CASE("what is wrong is said with its place and what would be right")
{
    struct Row {
        char const* line;
        char const* said;
    };
    for (Row const& row : {
             Row{R"({"process":0,"type":"invok","f":"send"})",
                 R"(1:21 error: unknown type "invok"; did you mean "invoke")"},
             Row{R"({"process":0,"type":"invoke","f":"sent"})",
                 R"(1:34 error: unknown operation "sent"; did you mean "send"?)"},
             Row{R"({"process":0,"type":"ok","f":"txn","value":[["append","x",1]]})",
                 R"(1:46 error: unknown step "append"; valid values are "send" and "poll")"},
             Row{R"({"type":"ok","f":"txn"})",
                 "1:1 error: the operation has no \"process\" field; "},
             Row{R"({"process":0,"f":"txn"})", "1:1 error: the operation has no \"type\" field; "},
             Row{R"({"process":0,"type":"ok"})", "1:1 error: the operation has no \"f\" field"},
             Row{R"({"process":0,"process":1})", R"(1:14 error: duplicate field "process")"},
             Row{R"({"process":1.5})",
                 "1:12 error: the process is 1.5, but must be a 64-bit integer"},
             Row{R"({"process":0,"type":"ok","f":"send","value":[["send","x"]]})",
                 R"(1:57 error: found ']', but expected ',' as in ["send","x","a"])"},
             Row{R"({"process":0,"type":"ok","f":"send","value":[["send","x",["7","a"]]]})",
                 "1:59 error: found a string, but expected the offset as an integer"},
             Row{R"({"process":0,"type":"ok","f":"send","value":[["send","x",[-2,"a"]]]})",
                 "1:59 error: invalid offset -2; use null for an unknown offset"},
             Row{R"({"process":0,"type":"ok","f":"assign","value":{"x":1}})",
                 "1:47 error: found an object, but expected '[' at the start of the list of keys"},
             Row{R"({"process":"log"} {})", "1:19 error: the operation has no \"process\" field; "},
             Row{R"({"process":0} 7)", "1:15 error: found a number after the end of the object; "
                                       "write one object per line"},
             Row{R"([{"process":0}])", "1:1 error: found a list, but expected one object per line; "
                                       "convert a JSON array with `jq"},
             Row{"{:process 0, :type :okay, :f :send}",
                 R"(1:21 error: unknown type "okay"; did you mean)"},
             Row{"{:process 0, :type :ok, :f ]}",
                 "1:28 error: found a ] where a value was expected"},
             Row{R"({"process":0,"error":timeout})",
                 R"(1:22 error: "timeout" is not valid JSON; put strings in double quotes)"},
             Row{"{\"process\":0,\"error\":\"\xff\"}",
                 "1:23 error: this byte is not valid UTF-8; save the file as UTF-8"},
             Row{"{\"ö\":0,\"process\":x}", R"(1:18 error: "x" is not valid JSON)"},
             Row{R"({"process":true})", R"(1:12 error: found "true", but expected the process)"},
             Row{R"({"process":0 "f":1})", "1:14 error: found a string, but expected ',' or '}'"},
             Row{R"({"a":[[1] 2]})", "1:11 error: found a number, but expected ',' or ']'"},
             Row{R"({"a":{},"b" 0})", "1:13 error: found a number, but expected ':' after the"},
             Row{R"({"process":0,})", "1:14 error: found '}', but expected a field name"},
             Row{R"({"a":[1,,2]})", "1:9 error: found ',', but expected a value"},
             Row{R"({"a":"C:\x"})", "1:9 error: invalid escape sequence; write \\\\ for a"},
             Row{R"({"a":1e999})", "1:6 error: the number is too large"},
             Row{R"({"a":1.x})", "1:8 error: invalid number: expected a digit"},
             Row{R"({"a":1 2})", "1:8 error: found a number, but expected ',' or '}'"},
             Row{R"({"a":1 "b"})", "1:8 error: found a string, but expected ',' or '}'"},
             Row{R"({"a":"\u12"})", "1:7 error: invalid escape sequence"},
         }) {
        CAPTURE(row.line);
        std::string const said = read(std::string{row.line} + "\n").said;
        CAPTURE(said);
        CHECK(said.find(row.said) == 0);
    }
}

TEST_CASE("UTF-16 without a byte order mark gives one error, which names the cause")
{
    using namespace std::string_view_literals;
    CHECK(read("{\0}\0\n\0{\0}\0\n\0"sv).said ==
          "1:1 error: the file has zero bytes, as binary data and UTF-16 do; save it as UTF-8\n");
}

TEST_CASE("what Jepsen writes down itself is read as it is")
{
    Read const all = read(
        R"({:type :invoke, :f :txn, :value [[:send 5 1] [:poll]], :time 12, :process 3, :index 0}
{:type :info, :f :kill, :value #{"n1"}, :process :nemesis, :time 13, :index 1, :x #object[a.B 0x1 "c"]}
#jepsen.history.Op{:index 2, :time 14, :type :ok, :process 3, :f :txn, :value [[:send 5 [0 1]] [:poll {6 [[2 :a] [3 "b"]]}]], :rebalance-log ({:keys [6]}), :error nil}
{:process 4 :type :ok :f :assign :value (5 6) :seek-to-beginning? true}
)");
    CHECK(all.said == "");
    REQUIRE(all.history.size() == 2);
    std::string text;
    write_lines(all.history, [&](std::string_view piece) { text += piece; });
    CHECK(
        text ==
        R"({"index":0,"time":12,"process":3,"type":"invoke","f":"txn","value":[["send",5,1],["poll"]]}
{"index":2,"time":14,"process":3,"type":"ok","f":"txn","value":[["send",5,[0,1]],["poll",{"6":[[2,"a"],[3,"b"]]}]],"rebalance_log":[{"keys":[6]}]}
{"index":3,"time":0,"process":4,"type":"ok","f":"assign","value":[5,6]}
)");
}

TEST_CASE("what a log has given up nobody has to read")
{
    std::string const sent =
        R"({"process":0,"type":"ok","f":"send","value":[["send","x",[0,"a"]],["send","x",[1,"b"]],["send","x",[2,"c"]],["send","x",[3,"d"]]]}
{"process":1,"type":"ok","f":"poll","value":[["poll",{"x":[[0,"a"],[3,"d"]]}]]}
)";
    CHECK(found(read(sent).history) == "lost-write x=b of 0, index 1 of 3 read by 1\n"
                                       "lost-write x=c of 0, index 2 of 3 read by 1\n"
                                       "unseen x=b of 0\nunseen x=c of 0\n"
                                       "int-poll-skip x=a..d +3 past b,c in 1\n");
    std::string const dropped =
        R"({"process":"log","type":"info","f":"dropped","value":{"x":["b"]}})";
    CHECK(found(read(sent + dropped).history) == "lost-write x=c of 0, index 2 of 3 read by 1\n"
                                                 "unseen x=c of 0\n"
                                                 "int-poll-skip x=a..d +2 past c in 1\n");
}

TEST_CASE("a history that is written and read again is the same")
{
    std::string const events = R"(
        0 invoke
        1 ok   subscribe x y
        0 ok   send x@0=a y=7 poll x@1=b x@2=c y@0=d poll y@1=e
        2 invoke send y=8
        1 info poll x@0=a rebalanced y
        1 ok   poll
        3 fail send x=f send x@4=g
    )";
    History history = told(events);
    history.drop(history.message(history.key("x", false), "\"a\""));
    auto const written = [](History const& one) {
        std::string text;
        write_lines(one, [&](std::string_view piece) { text += piece; });
        return text;
    };
    std::string const text = written(history);
    Read const again = read(text);
    CHECK(again.said == "");
    CHECK(written(again.history) == text);
    CHECK(found(again.history) == found(history));
    CHECK(
        text.find(
            R"({"index":3,"time":3,"process":0,"type":"ok","f":"txn","value":[["send","x",[0,"a"]],["send","y",[null,7]],["poll",{"x":[[1,"b"],[2,"c"]],"y":[[0,"d"]]}],["poll",{"y":[[1,"e"]]}]]})") !=
        text.npos);
}

TEST_CASE("a process does one thing at a time")
{
    CHECK(read(R"({"index":70,"process":5,"type":"invoke","f":"poll","value":[["poll"]]}
{"index":71,"process":5,"type":"invoke","f":"poll","value":[["poll"]]})")
              .said == "2:23 error: process 5 invokes an operation before its operation at index "
                       "70 has completed; a process runs one operation at a time; use a new "
                       "process number after a crash\n");
}

TEST_CASE("a process completes what it has begun")
{
    CHECK(read(R"({"process":5,"type":"invoke","f":"send","value":[["send","x","a"]]}
{"process":5,"type":"ok","f":"poll","value":[["poll",{}]]})")
              .said ==
          "2:30 error: process 5 completes a poll operation, but its invocation at index 0 was a "
          "send operation; use the same \"f\" for an invocation and its completion\n");
}

TEST_CASE("after ten mistakes nobody reads on")
{
    std::string lines;
    for (int i = 0; i < 100; ++i)
        lines += "{}\n";
    Read const all = read(lines);
    CHECK(std::count(all.said.begin(), all.said.end(), '\n') == 10);
}

}  // namespace odradek::kafka::history::test
