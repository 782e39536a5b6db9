// The order in which clients send and poll. Facts are those of Jepsen's checker and its own tests.
#include <doctest/doctest.h>

#include "model/analysis/history/reader.h"
#include "tests/model/check/history/told.h"

namespace odradek::tests::order_test {

using namespace odradek::kafka::history;
using odradek::kafka::history::test::found;

TEST_CASE("a process that goes on behind what it has read skips what is known to be between")
{
    // Of offset 5 nobody knows anything: it may well be empty.
    std::string const begin = R"(
        3 invoke send x=a x=b x=c x=d
        4 invoke send x=g
        0 ok     poll x@1=a x@2=b
        1 ok     poll x@3=c
    )";
    std::string const middle = "0 ok poll x@4=d\n";
    std::string const end = "2 ok send x@6=f\n0 ok poll x@7=g\n5 ok poll x@6=f\n";
    CHECK(found(begin + middle + end) == R"(poll-skip x=b..d +2 past c in 5 after 3
poll-skip x=d..g +2 past f in 7 after 5
)");
    CHECK(found(begin + "0 ok subscribe y\n" + middle + "0 info assign y\n" + end) == "");
    CHECK(found(begin + "0 ok subscribe x y\n" + middle + "0 fail assign y\n" + end) ==
          R"(poll-skip x=b..d +2 past c in 6 after 3
poll-skip x=d..g +2 past f in 9 after 6
)");
}

TEST_CASE("who could not commit what was polled polls it again")
{
    std::string const sent = "0 ok send x@0=0 x@1=1 x@2=2 x@3=3 x@4=4 x@5=5\n1 ok poll x@0=0\n";
    std::string const aborted = "1 fail poll x@1=1 x@2=2\n1 info poll x@1=1 x@2=2\n";
    CHECK(found(sent + aborted + "1 ok poll x@1=1 x@2=2 x@3=3 x@4=4 x@5=5") == "");
    // Whatever becomes of it: a reader that goes on has skipped.
    std::string const skips = found(sent + aborted + "1 fail poll x@3=3\n1 ok poll x@5=5");
    CHECK(skips.find("poll-skip x=0..3 +3 past 1,2 in 5 after 2\n") != skips.npos);
    CHECK(skips.find("poll-skip x=0..5 +5 past 1,2,3,4 in 6 after 2\n") != skips.npos);
}

TEST_CASE("a process does not go back to what it has read, unless it asks for other keys meanwhile")
{
    std::string const first = "0 ok send x=a x=b x=c x=d\n0 ok poll x@1=a x@2=b x@3=c\n";
    std::string const again = "0 ok poll x@2=b x@3=c x@4=d\n";
    CHECK(found(first + again) == "nonmonotonic-poll x=c..b -1 in 3 after 2\n");
    CHECK(found(first + "0 ok assign x y\n" + again) ==
          "nonmonotonic-poll x=c..b -1 in 4 after 2\n");
    CHECK(found(first + "0 ok assign y\n" + again) == "");
}

TEST_CASE("a poll that was given nothing moves nobody, also where it names the key")
{
    std::string const line = R"({"process":0,"type":"ok","f":"poll","value":[["poll",{"x":)";
    History history;
    Reader reader("x.ndjson", history);
    for (char const* polled : {R"([[0,"a"]])", "[]", R"([[2,"c"]])", R"([[1,"b"],[2,"c"]])"})
        reader.read(line + polled + "}]]}\n");
    reader.end();
    std::string const said = found(history);
    CHECK(said.find("poll-skip x=a..c +2 past b in 2 after 0\n") != said.npos);
}

TEST_CASE("what a process sends later is later in the log")
{
    std::string const first = "0 ok send x@3=c x@4=d\n";
    std::string const second = "0 ok send x@1=a x@2=b\n1 ok poll x@1=a x@2=b x@3=c x@4=d";
    CHECK(found(first + second) == "nonmonotonic-send x=d..a -3 in 2 after 1\n");
    CHECK(found(first + "0 info subscribe y\n" + second) == "");
    CHECK(found(first + "0 ok subscribe x\n" + second) ==
          "nonmonotonic-send x=d..a -3 in 3 after 1\n");
}

TEST_CASE("the polls of one operation leave nothing out, within a poll and from one to the next")
{
    CHECK(found(R"(
        1 info send x=a x=b x=d
        0 ok   poll x@1=a x@4=d
        2 ok   poll x@1=a poll x@4=d
        3 ok   poll x@2=b
    )") == R"(int-poll-skip x=a..d +2 past b in 2
int-poll-skip x=a..d +2 past b in 3
)");
}

TEST_CASE("the polls of one operation go on in the log, and give nothing twice")
{
    CHECK(found(R"(
        0 info send x=a x=b x=c
        1 ok   poll x@3=c x@1=a
        2 ok   poll x@2=b x@3=c poll x@3=c
    )") == R"(int-nonmonotonic-poll x=c..a -2 in 2
int-nonmonotonic-poll x=c..c +0 in 3
)");
}

TEST_CASE("who was given or lost a key meanwhile may go on with it anywhere")
{
    CHECK(found(R"(
        0 ok send x@0=a x@1=b x@2=c y@0=d y@1=e y@2=f
        1 ok poll x@2=c poll x@0=a y@0=d y@2=f rebalanced x
        2 ok poll x@0=a x@1=b x@2=c y@0=d y@1=e y@2=f
    )") == "int-poll-skip y=d..f +2 past e in 2\n");
}

TEST_CASE("others may write between the messages of one operation")
{
    // Where c is, only its reader knows.
    std::string const events = R"(
        0 ok   send x@1=a x=c
        1 info send x=b
        2 ok   poll x@2=b x@3=c
        3 ok   poll x@1=a
    )";
    CHECK(found(events) == "int-send-skip x=a..c +2 past b in 1\n");
}

TEST_CASE("the messages of one operation are in the log in the order sent, as far as anybody knows")
{
    CHECK(found(R"(
        0 ok   send x@3=c x@1=a
        0 info send y=d y=b
        1 info send y=c
        2 ok   poll y@2=b y@3=c y@4=d x@1=a x@3=c
    )") == R"(int-nonmonotonic-send x=c..a -1 in 1
int-nonmonotonic-send y=d..b -2 in 2
)");
}

}  // namespace odradek::tests::order_test
