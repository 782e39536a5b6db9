#include "model/analysis/explain/repeated_work.h"

#include <string>

#include <doctest/doctest.h>

#include "tests/support/model_cluster.h"

namespace odradek::kafka::explain {

TEST_CASE("work done twice: the explanation names the last commit, the kill and the resumption")
{
    test::ModelCluster cluster(
        {R"(/run={"duration":"30s","settle":"20s"})",
         R"(/workloads/billing={"type":"consumer-group","group":"billing","topics":["orders"],
                                "start":"6s","config":{"auto.offset.reset":"earliest",
                                "session.timeout.ms":6000,"heartbeat.interval.ms":2000}})",
         R"(/timeline=[{"at":"17s","do":"kill-client","target":"client:billing[0]","for":"1s"}])"});
    RepeatedWork const work = first_repeated(cluster.is, "billing");
    CHECK(work.partition == "orders-0");
    std::string words;
    for (RepeatedWork::Fact const& fact : work.facts)
        words += fact.words + "\n";
    CAPTURE(words);
    std::size_t at = 0;
    for (char const* part : {"of orders-0 is committed\n", "billing[0] is killed",
                             "billing[0] is assigned orders-0 in generation",
                             "resumes orders-0 at the group's committed offset, ",
                             " again, because no later offset was committed\n"}) {
        CAPTURE(part);
        at = words.find(part, at);
        REQUIRE(at != std::string::npos);
    }
}

}  // namespace odradek::kafka::explain
