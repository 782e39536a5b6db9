// Tests the trace lines of actions.
#include <doctest/doctest.h>

#include <string>

#include "model/cluster/story.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

TEST_CASE("the end of a fault says who is back, and after what")
{
    ModelCluster cluster({R"(/timeline=[
        {"at":"10s","do":"crash","target":"broker:2","for":"2s"},
        {"at":"20s","do":"pause","target":["broker:1","broker:3"],"for":"1s"},
        {"at":"25s","do":"isolate","target":"broker:1","for":"1s"}])"});
    cluster.listen();
    cluster.run_until(30);

    CHECK(cluster.story().find("broker-2 restarts after its crash") != std::string::npos);
    CHECK(cluster.story().find("broker-1 and broker-3 resume") != std::string::npos);
    CHECK(cluster.story().find("the network of broker-1 is restored") != std::string::npos);
}

TEST_CASE("what came of a deed is known, and marked where only the story needs it")
{
    ModelCluster cluster({R"(/timeline=[{"at":"20s","do":"power-loss","target":"broker:1"},
                                        {"at":"21s","do":"crash","target":"broker:2"}])"});
    auto const is_told = [](sim::Note const& note) { return !note.plain || !note.plain->empty(); };

    REQUIRE(cluster.run_until(30, [&] { return cluster.is.deeds().size() == 1; }));
    std::string told;
    std::string untold;
    for (sim::Note const& note : cluster.is.deed_notes())
        (is_told(note) ? told : untold) += note.line + "\n";
    CHECK(told.find(".log: ") != std::string::npos);
    CHECK(told.find("index: ") == std::string::npos);
    CHECK(untold.find("index: ") != std::string::npos);

    REQUIRE(cluster.run_until(30, [&] { return cluster.is.deeds().size() == 2; }));
    REQUIRE(cluster.is.deed_notes().size() == 1);
    CHECK_FALSE(is_told(cluster.is.deed_notes().front()));
}

}  // namespace odradek::kafka::test
