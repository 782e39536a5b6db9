#include "model/analysis/shrink/simpler.h"

#include <doctest/doctest.h>

#include <algorithm>

#include "model/scenario/reader.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::shrink {

namespace {

std::vector<std::string> const large{
    "/cluster/brokers/count=5",
    R"(/cluster/controllers={"mode":"kraft","count":3})",
    R"(/topics/orders={"partitions":25,"replicationFactor":3})",
    R"(/topics/payments={"partitions":25,"replicationFactor":3})",
    R"(/workloads/other={"type":"producer","topic":"payments","rate":"12/s"})",
    R"(/timeline=[
        {"at":"21.234567s","do":"crash","target":"broker:5","for":"7.654321s"},
        {"at":"30.1s","do":"power-loss","target":"broker:3","for":"10s"},
        {"at":"40s","do":"partition","between":[["broker:2","controller:2"],"controller:0"],"for":"9s"},
        {"at":"50s","do":"kill-client","target":"client:other[0]","for":"2s"},
        {"at":"55s","do":"pause","target":"leader:payments-3","for":"2s"}])"};

// The reader refuses what speaks of somebody who is not there.
bool is_possible(Scenario const& scenario)
{
    return !read_scenario(resolved_json(scenario), "").has_errors();
}

std::vector<std::string> verbs_of(Simpler const& all, std::size_t step)
{
    std::vector<std::string> verbs;
    for (Scenario const& one : all)
        if (std::string verb{to_string(one.timeline[step].action.verb)};
            std::find(verbs.begin(), verbs.end(), verb) == verbs.end())
            verbs.push_back(std::move(verb));
    return verbs;
}

}  // namespace

TEST_CASE("who is left out of a scenario is not spoken of any more")
{
    Scenario const scenario = test::make_scenario(large);
    Simpler all = with_fewer_servers(scenario);
    for (Simpler const& more : {with_fewer_topics(scenario), with_fewer_clients(scenario)})
        all.insert(all.end(), more.begin(), more.end());
    all.push_back(with_one_partition(scenario, {"orders", 17, {5, 2, 3}}));
    CHECK(all.size() > 15);
    for (Scenario const& simpler : all) {
        CAPTURE(resolved_json(simpler));
        CHECK(simpler != scenario);
        CHECK(is_possible(simpler));
    }
}

TEST_CASE("the brokers that stay keep their part when others go")
{
    Scenario const one = with_one_partition(test::make_scenario(large), {"orders", 17, {5, 2, 3}});
    REQUIRE(one.topics.size() == 1);
    CHECK(one.timeline.size() == 3);  // Nobody is left to kill, and no leader to pause.

    Scenario const only = with_fewer_servers(with_fewer_servers(one).front()).front();

    CHECK(only.cluster.controllers.count == 1);
    CHECK(only.cluster.brokers.count == 3);
    CHECK(only.topics.front().assignment.at(0) == std::vector{3, 1, 2});
    CHECK(to_string(only.timeline[0].action.target) == "broker:3");
    CHECK(to_string(only.timeline[1].action.target) == "broker:2");
}

TEST_CASE("a reassignment goes with its partitions, and is not left to chance")
{
    Simpler const all = with_fewer_topics(
        test::make_scenario({R"(/topics/payments={"partitions":2,"replicationFactor":3})",
                             R"(/timeline=[{"at":"9s","do":"reassign","with":{"partitions":[
            {"topic":"payments","partition":1,"replicas":[3,2,1]}]}}])"}));
    REQUIRE(all.size() > 2);
    CHECK(all[0].timeline.size() == 1);  // Without "orders".
    CHECK(all[1].timeline.empty());      // Without "payments".
    CHECK(all[2].timeline.empty());      // With its first partition only.
}

TEST_CASE("a fault is tried as a weaker one, the weakest first")
{
    Simpler const all = with_weaker_faults(test::make_scenario(large));
    std::vector<std::string> const first = verbs_of(all, 1);
    CHECK(first == std::vector<std::string>{"power-loss", "link", "pause", "crash"});
    bool const one_way = std::any_of(all.begin(), all.end(), [](Scenario const& one) {
        return one.timeline[2].action.verb == Verb::partition && !one.timeline[2].action.symmetric;
    });
    CHECK(one_way);
}

TEST_CASE("a few steps are tried alone, soon after each other, among those who have a replica")
{
    Spot const spot{"orders", 17, {5, 2, 3}};
    Simpler const pairs = with_few_steps(test::make_scenario(large), spot, 2, false);
    REQUIRE(pairs.size() == 3);  // Of three steps that are about one of these.
    Scenario const& last = pairs.front();
    CHECK(last.cluster.brokers.count == 3);
    CHECK(last.topics.front().partitions == 1);
    REQUIRE(last.timeline.size() == 2);
    CHECK(last.timeline[0].action.verb == Verb::power_loss);
    CHECK(last.timeline[1].action.verb == Verb::partition);
    CHECK(std::get<At>(last.timeline[0].trigger).at == sim::Duration{10'000'000'000});
    CHECK(std::get<At>(last.timeline[1].trigger).at == sim::Duration{19'900'000'000});
    CHECK(last.run.duration < test::make_scenario(large).run.duration);

    Simpler const lucky = with_few_steps(test::make_scenario(large), spot, 1, true);
    REQUIRE_FALSE(lucky.empty());
    CHECK(lucky.front().topics.front().partitions == 25);
    CHECK(is_possible(lucky.front()));
}

TEST_CASE("what is done to several at the same time becomes one step")
{
    Scenario const scenario =
        test::make_scenario({R"(/timeline=[{"at":"9s","do":"crash","target":"broker:1","for":"2s"},
                       {"at":"9s","do":"crash","target":"broker:3","for":"2s"},
                       {"at":"9s","do":"crash","target":"broker:2","for":"3s"}])"});
    Simpler const all = with_joined_steps(scenario);
    REQUIRE(all.size() == 3);
    for (Scenario const& one : all)
        CHECK(one.timeline.size() == 2);
    CHECK(to_string(all.front().timeline[0].action.target) == "brokers");
    CHECK(to_string(all.back().timeline[0].action.target) == "broker:1, broker:3");
}

TEST_CASE("a run goes on until its faults are over")
{
    Scenario scenario = test::make_scenario(large);
    CHECK(with_room_for_faults(scenario).empty());
    scenario.run.duration = sim::Duration{50'000'000'000};
    Simpler const all = with_room_for_faults(scenario);
    REQUIRE(all.size() == 1);
    CHECK(all.front().run.duration == sim::Duration{60'000'000'000});
}

TEST_CASE("times become round, all of them together first")
{
    Simpler const all = with_rounder_times(test::make_scenario(large));
    REQUIRE_FALSE(all.empty());
    Step const& step = all.front().timeline.front();
    CHECK(std::get<At>(step.trigger).at == sim::Duration{21'000'000'000});
    CHECK(step.action.lasts->value == sim::Duration{8'000'000'000});
}

TEST_CASE("what fails at a moment need not go on for long")
{
    Simpler const all =
        with_sooner_end(test::make_scenario(large), sim::Instant{} + sim::Duration{33'000'000'000});
    REQUIRE_FALSE(all.empty());
    CHECK(all.front().run.duration == sim::Duration{35'000'000'000});
    CHECK(all.front().timeline.size() == 2);
}

TEST_CASE("everything that is said is left out once, and what is needed to read it is not")
{
    Scenario scenario = test::make_scenario();
    ConfigMap const protective{{"min.insync.replicas", "2"}};
    scenario.topics.front().config = protective;
    scenario.topics.front().config["retention.ms"] = "5000";
    Simpler const all = with_less_said(scenario, true);
    auto const some = [&](auto const& is_so) { return std::any_of(all.begin(), all.end(), is_so); };
    CHECK(some([](Scenario const& one) { return one.cluster.brokers.racks.empty(); }));
    CHECK(some([&](Scenario const& one) { return one.topics.front().config == protective; }));
    for (Scenario const& one : all) {
        CHECK(one.topics.front().config.contains("min.insync.replicas"));
        CHECK(one.name == scenario.name);
        CHECK(one.topics.size() == scenario.topics.size());
    }
}

}  // namespace odradek::kafka::shrink
