// What a test in C++ can do with the installed header alone.
#include <algorithm>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include <odradek/odradek.h>

namespace odradek::tests::library_test {

namespace {

// One broker, which may be killed; whoever sends with acks=0 is never told.
constexpr char const* scenario_text = R"({
  "version": 1, "name": "told-nothing",
  "run": { "kafka": "4.0", "seed": 3, "duration": "10s", "settle": "10s" },
  "cluster": { "controllers": { "mode": "kraft", "count": 1 }, "brokers": { "count": 1 } },
  "topics": { "orders": { "partitions": 1, "replicationFactor": 1 } },
  "workloads": {
    "shop": { "type": "producer", "topic": "orders", "rate": "20/s", "records": 100,
              "config": { "acks": "all" } }
  }
})";

}  // namespace

TEST_CASE("a scenario runs from a test, and tells what its clients did")
{
    auto const scenario = odradek::Scenario::from_text(scenario_text);
    odradek::Run const run = scenario.run();
    CHECK_MESSAGE(run.held(), run.text());
    CHECK(run.seed == 3);
    REQUIRE(run.clients.size() == 1);
    CHECK(run.clients.front().records_acknowledged == 100);
    CHECK(run.repeat == "odradek run scenario.json --seed 3");
}

TEST_CASE("a violation has a cause, and only an entry for that cause accepts it")
{
    for (std::string const cause : {"known-kafka-bugs", "unclean-election"}) {
        std::string const entry = R"({"because": "test", "cause": ")" + cause + "\"}";
        odradek::Run const run =
            odradek::Scenario::from_file("first-failure", {"/expect/allow=[" + entry + "]"}).run();
        CHECK(run.violations.at(0).cause_category == "setting");
        CHECK(run.held() == (run.violations.at(0).cause == cause));
    }
}

TEST_CASE("runs of many seeds are the same whatever the jobs, and listening changes nothing")
{
    auto const scenario = odradek::Scenario::from_text(scenario_text);
    std::vector<odradek::Run> const alone = scenario.run(odradek::Seeds{1, 4}, 1);
    std::vector<odradek::Run> const together = scenario.run(odradek::Seeds{1, 4}, 3);
    REQUIRE(alone.size() == 4);
    for (std::size_t i = 0; i < alone.size(); ++i) {
        CHECK(alone[i].seed == i + 1);
        CHECK(alone[i].digest == together[i].digest);
    }
    std::string story;
    CHECK(scenario.run(1, [&](std::string_view lines) { story += lines; }).digest ==
          alone.front().digest);
    CHECK(story.find("elected leader") != std::string::npos);
}

TEST_CASE("what does not hold says which law, which record and how to repeat it")
{
    auto const scenario =
        odradek::Scenario::from_file("scenarios/replication/unclean-election-on.json",
                                     {"/expect/require=[]", "/expect/allow=[]"});
    odradek::Run const run = scenario.run();
    CHECK(run.verdict == odradek::Verdict::violated);
    REQUIRE(!run.violations.empty());
    CHECK(!run.violations.front().expected);
    CHECK(run.text().find(run.violations.front().what) != std::string::npos);
    CHECK(run.text().find("repeat: odradek run scenarios/replication/unclean-election-on.json "
                          "--set '/expect/require=[]'") != std::string::npos);
}

TEST_CASE("a scenario that cannot be read says where it is wrong and what would be right")
{
    std::string said;
    try {
        odradek::Scenario::from_text(scenario_text, "mine.json", {"/run/duration=10"});
    } catch (odradek::BadScenario const& bad) {
        said = bad.what();
    }
    CHECK(said.find("/run/duration") != std::string::npos);
    CHECK(said.find("\"30s\"") != std::string::npos);
    CHECK_THROWS_AS(odradek::Scenario::from_file("no-such-file.json"), odradek::BadScenario);
}

TEST_CASE("the library refuses a scenario with a program")
{
    CHECK_THROWS_WITH_AS(odradek::Scenario::from_text(R"({"version": 1, "name": "program",
        "cluster": {"brokers": {"count": 1}},
        "workloads": {"app": {"type": "program", "command": ["true"]}}})",
                                                      "program.json"),
                         doctest::Contains("does not start programs"), odradek::BadScenario);
}

TEST_CASE("the gallery travels with the library: by name, and by its path in the repository")
{
    std::vector<std::string> const names = odradek::gallery();
    CHECK(std::find(names.begin(), names.end(), "replication/leader-crash") != names.end());
    odradek::Run const run = odradek::Scenario::from_file("groups/static-members-restart").run();
    CHECK(run.repeat == "odradek run scenarios/groups/static-members-restart.json --seed 1");
}

}  // namespace odradek::tests::library_test
