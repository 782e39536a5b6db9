#include "model/analysis/shrink/written_out.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <memory>

#include "model/scenario/concise.h"
#include "model/scenario/reader.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::shrink {

namespace {

// All that leaves something to chance: when, whom, for how long, which sides, which replicas.
std::vector<std::string> const chance{
    "/run/duration=120s", "/cluster/brokers/count=4",
    R"(/cluster/controllers={"mode":"kraft","count":3})",
    R"json(/timeline=[{"every":{"dist":"uniform","min":"5s","max":"15s"},"from":"10s","do":"pause",
                   "target":"broker:*(1)","for":{"dist":"exponential","mean":"2s"}},
                  {"at":"20s","do":"shutdown","target":"leader:orders-0","for":"10s"}])json",
    R"json(/chaos={"from":"10s","until":"110s","swarm":true,"rotate":"30s",
               "budget":{"brokersDown":1},"faults":[
        {"every":{"dist":"exponential","mean":"8s"},"do":"crash","target":"broker:*(1)",
         "for":{"dist":"uniform","min":"1s","max":"12s"}},
        {"every":{"dist":"exponential","mean":"8s"},"do":"partition",
         "between":["minority","majority"],"for":{"dist":"exponential","mean":"5s"}},
        {"every":{"dist":"exponential","mean":"8s"},"do":"link","target":"broker:*(1)",
         "with":{"loss":0.1},"for":"5s"},
        {"every":{"dist":"exponential","mean":"8s"},"do":"disk","target":"broker:*(1)",
         "with":{"fsyncErrors":0.5},"for":"5s"},
        {"every":{"dist":"exponential","mean":"12s"},"do":"kill-client","target":"clients(1)",
         "for":"2s"},
        {"every":{"dist":"exponential","mean":"12s"},"do":"crash","target":"controller:active",
         "for":"5s"},
        {"every":{"dist":"exponential","mean":"15s"},"when":{"event":"RecordsAppended"},
         "do":"crash","target":"there","for":"3s"},
        {"every":"25s","do":"reassign","with":{"random":true}}]})json"};

bool draws(Step const& step)
{
    std::vector<Selector> selectors = step.action.between;
    selectors.push_back(step.action.target);
    for (Selector const& selector : selectors)
        for (SelectorTerm const& term : selector.terms)
            if (term.count || term.kind == SelectorKind::majority)
                return true;
    return std::holds_alternative<Every>(step.trigger) ||
           (step.action.lasts && step.action.lasts->kind != DurationSpec::Kind::constant);
}

}  // namespace

TEST_CASE("a run that chance had a hand in is the same run when it is written out")
{
    for (std::uint64_t const seed : {1, 2, 3, 4, 5}) {
        CAPTURE(seed);
        test::ModelCluster drawn(chance, seed);
        drawn.is.allow_parking(false);  // Else a fault that is not carried out costs messages.
        RunResult const was = drawn.finish();
        REQUIRE(was.faults > 10);

        // As it would be read from a file.
        ReadResult const read = read_scenario(concise_json(written_out(drawn.is, seed)), "");
        REQUIRE_MESSAGE(read.variants.size() == 1, render(read.diagnostics));
        Scenario const& scenario = read.variants.front();
        CHECK_FALSE(scenario.chaos);
        CHECK(std::none_of(scenario.timeline.begin(), scenario.timeline.end(), draws));
        Cluster written(std::make_shared<Scenario const>(scenario), seed);
        written.allow_parking(false);
        RunResult const is = written.run();

        CHECK(is.messages == was.messages);
        CHECK(is.bytes_on_the_wire == was.bytes_on_the_wire);
        CHECK(is.elections == was.elections);
        CHECK(is.process_crashes == was.process_crashes);
        REQUIRE(is.clients.size() == was.clients.size());
        for (std::size_t i = 0; i < is.clients.size(); ++i) {
            CHECK(is.clients[i].records_acknowledged == was.clients[i].records_acknowledged);
            CHECK(is.clients[i].latency_avg_us == was.clients[i].latency_avg_us);
        }
    }
}

TEST_CASE("steps that leave nothing to chance are written out as they were")
{
    test::ModelCluster cluster(
        {R"(/timeline=[{"id":"gone","at":"10s","do":"crash","target":"leader:orders-0","for":"5s"},
                       {"after":"gone","delay":"2s","do":"pause","target":"broker:2","for":"1s"},
                       {"at":"50s","do":"pause","target":"broker:2","for":"1s"}])"});
    std::vector<Step> const& timeline = cluster.is.scenario().timeline;

    cluster.run_until(30);

    CHECK(written_out(cluster.is, 7).timeline ==
          std::vector<Step>(timeline.begin(), timeline.begin() + 2));
}

TEST_CASE("what a condition has brought about again is a step for each time, where that is asked")
{
    test::ModelCluster cluster(
        {R"(/timeline=[{"when":{"event":"RecordsAcknowledged"},"count":2,"do":"pause",
                        "target":"broker:2","for":"1s"}])"});
    cluster.run_until(30);

    auto const pauses = [&](Again again) {
        std::vector<Step> const timeline = written_out(cluster.is, 7, again).timeline;
        return std::count_if(timeline.begin(), timeline.end(),
                             [](Step const& step) { return step.action.verb == Verb::pause; });
    };
    CHECK(pauses(Again::as_written) == 1);
    CHECK(pauses(Again::each_time) == 2);
}

}  // namespace odradek::kafka::shrink
