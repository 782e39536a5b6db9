// Tests the trace lines and beginner explanations for a broker's lifecycle and connections.
#include <doctest/doctest.h>

#include "model/base/words/broker.h"
#include "model/base/words/connection.h"
#include "model/cluster/process_names.h"

namespace odradek::tests::broker_words_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

ProcessNames names()
{
    ProcessNames names;
    names.add("controller-0");
    names.add("shop[0]");
    return names;
}

}  // namespace

TEST_CASE("broker's words: a lifecycle change has Kafka's state names and a beginner's text")
{
    sim::Note const note = words_of(words::BrokerStep::caught_up, names());
    CHECK(note.line == "caught up with the metadata log: STARTING -> RECOVERY");
    CHECK(note.plain == "has registered and caught up with the metadata log");
}

TEST_CASE("broker's words: every step has a line")
{
    for (int step = 0; step <= static_cast<int>(words::BrokerStep::needs_producer_ids); ++step)
        CHECK_FALSE(words_of(static_cast<words::BrokerStep>(step), names()).line.empty());
}

TEST_CASE("connections' words: a process is called by its name, never by its number")
{
    CHECK(words_of(words::ControllerFound{sim::NodeId{0}}, names()).line ==
          "now sends controller requests to controller-0");
    CHECK(
        words_of(words::NotForUs{sim::NodeId{1}, "ProduceRequest"}, names()).line ==
        "closes the connection: shop[0] sent a ProduceRequest, which this server does not handle");
    CHECK(words_of(words::NotAnswered{sim::NodeId{0}, 7, 30_s}, names()).line ==
          "request 7 to controller-0 timed out after 30 s; closes the connection");
}

TEST_CASE("connections' words: how many requests are without an answer, if any")
{
    auto const lost = [](std::size_t requests) {
        return words_of(
                   words::ConnectionLost{sim::NodeId{0}, requests, sim::DisconnectReason::closed},
                   names())
            .line;
    };
    CHECK(lost(0) == "connection to controller-0 lost (closed)");
    CHECK(lost(1) == "1 request to controller-0 failed without a response (closed)");
    CHECK(lost(3) == "3 requests to controller-0 failed without a response (closed)");
}

}  // namespace odradek::tests::broker_words_test
