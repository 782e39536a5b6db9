// Tests the trace lines of actions.
#include <doctest/doctest.h>

#include <string>

#include "model/cluster/story.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

TEST_CASE("the trace of a fault's end names the recovered nodes")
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

TEST_CASE("an action's effects are traced, and minor ones are hidden from explanations")
{
    ModelCluster cluster({R"(/timeline=[{"at":"20s","do":"power-loss","target":"broker:1"},
                                        {"at":"21s","do":"crash","target":"broker:2"}])"});
    auto const is_explained = [](sim::Note const& note) {
        return !note.plain || !note.plain->empty();
    };

    REQUIRE(cluster.run_until(30, [&] { return cluster.is.deeds().size() == 1; }));
    std::string explained;
    std::string trace_only;
    for (sim::Note const& note : cluster.is.deed_notes())
        (is_explained(note) ? explained : trace_only) += note.line + "\n";
    CHECK(explained.find(".log: ") != std::string::npos);
    CHECK(explained.find("index: ") == std::string::npos);
    CHECK(trace_only.find("index: ") != std::string::npos);

    REQUIRE(cluster.run_until(30, [&] { return cluster.is.deeds().size() == 2; }));
    REQUIRE(cluster.is.deed_notes().size() == 1);
    CHECK_FALSE(is_explained(cluster.is.deed_notes().front()));
}

}  // namespace odradek::kafka::test
