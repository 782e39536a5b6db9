// Servers that change their version while the cluster works: brokers and controllers of two
// versions, and a feature raised afterwards.
#include <doctest/doctest.h>

#include <string>

#include "model/base/versions/metadata_version.h"
#include "model/cluster/process.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

std::string metadata_version(ModelCluster& cluster)
{
    return to_string(MetadataVersion{cluster.is.image().feature(metadata_version_feature)});
}

std::int16_t metadata_level_of(ModelCluster& cluster, std::int32_t broker)
{
    if (BrokerRegistration const* const is = cluster.is.image().broker(BrokerId{broker}))
        for (SupportedFeature const& known : is->features)
            if (known.name == metadata_version_feature)
                return known.max;
    return 0;
}

ModelCluster upgraded(std::string const& timeline, std::string const& from = "3.9")
{
    return ModelCluster(
        {"/run/kafka=\"" + from + "\"", "/run/duration=200s", "/timeline=[" + timeline + "]"});
}

constexpr char const* controllers_first =
    R"({ "at": "20s", "do": "rolling-restart", "id": "controllers", "target": "controllers",
         "with": { "kafka": "4.4" } })";

}  // namespace

TEST_CASE("a cluster is upgraded server by server, and its metadata.version when all are new")
{
    ModelCluster cluster = upgraded(std::string(controllers_first) + R"(,
        { "after": "controllers", "do": "rolling-restart", "id": "brokers",
          "with": { "kafka": "4.4" } },
        { "after": "brokers", "delay": "5s", "do": "update-features",
          "with": { "features": { "metadata.version": "4.4-IV2" } } })");
    CHECK(cluster.run_until(200, [&] { return metadata_level_of(cluster, 1) == 33; }));
    CHECK(metadata_level_of(cluster, 3) == 21);     // The cluster has mixed versions,
    CHECK(metadata_version(cluster) == "3.9-IV0");  // and uses the older metadata version.
    RunResult const result = cluster.finish();
    CHECK(result.verdict == RunResult::Verdict::held);
    CHECK(metadata_version(cluster) == "4.4-IV2");
}

TEST_CASE("metadata.version is not raised over a broker that does not know it yet")
{
    ModelCluster cluster = upgraded(std::string(controllers_first) + R"(,
        { "after": "controllers", "do": "clean-restart", "target": "broker:1",
          "with": { "kafka": "4.4" } },
        { "at": "100s", "do": "update-features", "with": { "features": { "metadata.version": "4.4-IV2" } } })");
    RunResult const result = cluster.finish();
    CHECK(metadata_version(cluster) == "3.9-IV0");
    REQUIRE(notices_in(result).size() == 1);
    CHECK(notices_in(result).front().name == "step-refused");
    CHECK(notices_in(result).front().what.find("Broker 2 only supports versions 1-21") !=
          std::string::npos);
}

TEST_CASE("metadata.version is not raised over a controller that does not know it yet")
{
    ModelCluster cluster(
        {"/run/kafka=\"3.9\"", "/run/duration=100s",
         R"(/cluster/controllers={ "mode": "kraft", "count": 3 })",
         R"(/timeline=[{ "at": "20s", "do": "rolling-restart", "with": { "kafka": "4.4" } },
              { "at": "20s", "do": "clean-restart", "target": "controller:[0-1]",
                "with": { "kafka": "4.4" } },
              { "at": "90s", "do": "update-features",
                "with": { "features": { "metadata.version": "4.4-IV2" } } }])"});
    RunResult const result = cluster.finish();
    CHECK(metadata_version(cluster) == "3.9-IV0");
    REQUIRE(notices_in(result).size() == 1);
    CHECK(notices_in(result).front().what.find("ontroller 3002 only supports versions 1-21") !=
          std::string::npos);
}

TEST_CASE("a broker that is older than the finalized metadata.version does not come back")
{
    ModelCluster cluster = upgraded(
        R"({ "at": "20s", "do": "clean-restart", "target": "broker:2", "with": { "kafka": "3.9" } })",
        "4.4");
    cluster.run_until(100);
    CHECK((!cluster.running(2) || cluster.fenced(2)));
}

}  // namespace odradek::kafka::test
