#include "model/analysis/explain/chronicle.h"

#include <algorithm>
#include <string_view>

#include <doctest/doctest.h>

#include "model/analysis/explain/explanation.h"
#include "model/analysis/explain/likelihood.h"
#include "model/analysis/explain/record_life.h"
#include "model/analysis/explain/waits.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::explain {

namespace {

using Kind = Matter::Kind;

Question about(Kind kind, std::string name = {})
{
    Question question;
    question.about.insert(subject(kind, std::move(name)));
    return question;
}

std::vector<std::string> const leader_crashes{
    R"(/timeline=[{"at":"10s","do":"link","between":["broker:2","broker:3"],"for":"1s",
                   "with":{"latency":"2ms"}},
                  {"at":"20s","do":"crash","target":"broker:1","for":"20s"}])"};

std::string const billing =
    R"(/workloads/billing={"type":"consumer-group","group":"billing","members":2,"start":"6s",
                           "topics":["orders"],"config":{"group.protocol":"consumer"}})";

// All that processes have said in it, a line each: "broker-1: billing has no members any more".
std::string notes_of(Chronicle const& chronicle)
{
    std::string notes;
    for (Step const& step : chronicle.steps())
        for (Saying const& note : step.notes)
            notes += step.process + ": " + note.words + "\n";
    return notes;
}

bool has(std::string const& text, std::string_view words)
{
    return text.find(words) != std::string::npos;
}

// The first told step that says so; null: none does.
ToldStep const* find(Chronicle const& chronicle, std::vector<ToldStep> const& told,
                     std::string_view words)
{
    auto const says = [&](ToldStep const& step) {
        return chronicle.steps()[step.step].what.find(words) != std::string::npos ||
               std::any_of(step.notes.begin(), step.notes.end(), [&](Saying const& note) {
                   return note.words.find(words) != std::string::npos;
               });
    };
    auto const found = std::find_if(told.begin(), told.end(), says);
    return found == told.end() ? nullptr : &*found;
}

}  // namespace

TEST_CASE("a new leader is explained by the crash of the old one, through fencing and election")
{
    test::ModelCluster cluster(leader_crashes);
    Chronicle const chronicle(cluster.is, about(Kind::partition, "orders-0"));
    std::vector<ToldStep> const told = explain(chronicle);

    ToldStep const* const crash = find(chronicle, told, "broker-1 crashes");
    ToldStep const* const election = find(
        chronicle, told, "broker-2 is elected leader of orders-0 in epoch 1, replacing broker-1");
    REQUIRE(crash != nullptr);
    REQUIRE(election != nullptr);
    CHECK(crash->step < election->step);
    // They are told before anything else that led there.
    CHECK(crash->rank < 8);
    CHECK(election->rank < 8);
}

TEST_CASE("of a group it is told who joins, which epoch that begins, and who is given what in it")
{
    test::ModelCluster cluster({billing});
    std::string const notes = notes_of(Chronicle(cluster.is, about(Kind::group, "billing")));

    CHECK(has(notes, "billing: billing[0] joins, and epoch "));
    CHECK(has(notes, "billing: billing[1] joins, and epoch "));
    CHECK(has(notes, "is assigned orders-0 in epoch "));
    for (GroupState const state : {GroupState::assigning, GroupState::reconciling})
        CHECK_FALSE(has(notes, name_of(state)));
}

TEST_CASE("who is put out of a group is told with why, and what it had is another's then")
{
    test::ModelCluster cluster(
        {billing, R"(/topics/orders/assignment={"0":[1,2,3],"1":[2,3,1]})",
         R"(/timeline=[{"at":"10s","do":"kill-client","target":"client:billing[0]",
                        "for":"50s"}])"});
    std::string const notes = notes_of(Chronicle(cluster.is, about(Kind::group, "billing")));

    CHECK(has(notes, "billing[0] is removed from the group: its session expired"));
    CHECK(has(notes, "billing[1] is assigned orders-"));
    CHECK(has(notes, ", and keeps orders-"));
}

TEST_CASE("a classic group is told as rebalances and the generations that they end in")
{
    test::ModelCluster cluster({billing, "/workloads/billing/config={}"});
    std::string const notes = notes_of(Chronicle(cluster.is, about(Kind::group, "billing")));

    CHECK(has(notes, " joins, and a rebalance begins: other members can still join"));
    CHECK(has(notes, "billing: generation 1 begins with 2 members: all members have joined"));
    CHECK(has(notes, "is assigned orders-0 in generation 1 of billing"));
    CHECK_FALSE(has(notes, name_of(GroupState::preparing_rebalance)));
    CHECK_FALSE(has(notes, name_of(GroupState::completing_rebalance)));
}

TEST_CASE("the leader of the metadata quorum is told with who has voted for it")
{
    test::ModelCluster cluster(
        {R"(/cluster/controllers={"mode":"kraft","count":3})",
         R"(/timeline=[{"at":"20s","do":"crash","target":"controller:active","for":"10s"}])"});
    std::string const notes = notes_of(Chronicle(cluster.is, about(Kind::quorum)));

    CHECK(has(notes, "is elected leader of the metadata quorum in epoch "));
    CHECK(has(notes, " with 2 of 3 votes, its own and that of controller-"));
    CHECK(has(notes, ": follows controller-"));
    CHECK_FALSE(has(notes, "Prospective"));
    CHECK_FALSE(has(notes, "Candidate"));
    CHECK_FALSE(has(notes, "node 300"));
}

TEST_CASE("what is watched is a step, though nobody has anything to say there")
{
    test::ModelCluster cluster(leader_crashes);
    std::uint64_t quiet = 0;
    while (cluster.is.now() < sim::Instant{} + sim::Duration{10'000'000'000})
        cluster.is.step();
    for (; quiet == 0; cluster.is.step())
        if (cluster.is.engine().last().to_process && cluster.is.engine().observations().empty())
            quiet = cluster.is.engine().last().event.seq;
    test::ModelCluster again(leader_crashes);
    Question question = about(Kind::partition, "orders-0");
    question.watched = quiet;
    Chronicle const chronicle(again.is, question);
    std::vector<ToldStep> const told = explain(chronicle);

    CHECK(std::any_of(told.begin(), told.end(), [&](ToldStep const& step) {
        return chronicle.steps()[step.step].event == quiet && step.notes.empty();
    }));
}

TEST_CASE("who is down and who stands still is there again in plain words when it is over")
{
    test::ModelCluster cluster(
        {R"(/timeline=[{"at":"10s","do":"crash","target":"broker:2","for":"3s"},
                       {"at":"20s","do":"pause","target":"broker:3","for":"3s"}])"});
    Chronicle const chronicle(cluster.is, about(Kind::partition, "orders-0"));
    auto const has_step = [&](std::string_view what) {
        return std::any_of(chronicle.steps().begin(), chronicle.steps().end(),
                           [&](Step const& step) { return step.what == what; });
    };

    CHECK(has_step("broker-2 restarts"));
    CHECK(has_step("broker-3 resumes"));
}

TEST_CASE("to write a run down does not change it")
{
    test::ModelCluster alone(leader_crashes);
    test::ModelCluster told(leader_crashes);
    Chronicle const chronicle(told.is, about(Kind::partition, "orders-0"));

    CHECK(told.is.over());
    CHECK(told.is.digest() == alone.finish().digest);
}

TEST_CASE("the life of a record goes from its producer over every replica to its reader")
{
    test::ModelCluster cluster;
    RecordLife const life = life_of(cluster.is, {1, 100});

    auto const says = [&](std::string_view process, std::string_view words) {
        return std::any_of(life.events.begin(), life.events.end(), [&](LifeEvent const& event) {
            return event.process == process && event.what.find(words) != std::string::npos;
        });
    };
    CHECK(life.name == "payments[0]#100");
    CHECK(says("payments[0]", "sends it to orders-0"));
    CHECK(says("broker-1", "appends it at offset 100"));
    CHECK(says("broker-2", "replicates it"));
    CHECK(says("broker-3", "replicates it"));
    CHECK(says("broker-1", "advances the high watermark"));
    CHECK(says("payments[0]", "receives the acknowledgement"));
    CHECK(says("audit[0]", "reads it at offset 100"));
    CHECK(life.end == "it is in orders-0 at offset 100, on broker-1, broker-2, broker-3");
}

TEST_CASE("a partition without a leader waits for who may lead it")
{
    test::ModelCluster cluster({R"(/timeline=[{"at":"20s","do":"crash","target":"brokers"}])"});
    CHECK_FALSE(waits_in(cluster.is).empty());  // Nobody has begun yet.
    cluster.run_until(50);
    std::vector<Wait> const waits = waits_in(cluster.is);

    CHECK(std::any_of(waits.begin(), waits.end(), [](Wait const& wait) {
        return wait.who.starts_with("broker-") && wait.whom.empty() && wait.why == "it is down";
    }));
    CHECK(std::any_of(waits.begin(), waits.end(), [](Wait const& wait) {
        return wait.who == "orders-0" && wait.whom.starts_with("broker-") &&
               wait.why.starts_with("the partition has no leader") &&
               wait.why.ends_with(" is down");
    }));
    cluster.finish();
    CHECK(waits_in(cluster.is).empty());
}

TEST_CASE("a message that was long under way says when it was sent, and leads back to why")
{
    test::ModelCluster cluster(
        {R"(/timeline=[{"at":"20s","do":"link","between":["client:payments[0]","broker:1"],
                       "for":"100ms","symmetric":false,"with":{"latency":"3s"}}])"});
    Chronicle const chronicle(cluster.is, about(Kind::partition, "orders-0"));
    std::vector<ToldStep> const told = explain(chronicle);

    ToldStep const* const late =
        find(chronicle, told, "ProduceRequest from payments[0] arrives, sent at 20.0");
    ToldStep const* const link = find(chronicle, told, "the network is degraded from payments[0]");
    REQUIRE(late != nullptr);
    REQUIRE(link != nullptr);
    CHECK(chronicle.graph().distances_to(late->step)[link->step] == 1);
}

// Nobody is answered from the crash until the controller has noticed it.
struct Slow {
    std::shared_ptr<Scenario const> scenario = std::make_shared<Scenario const>(test::make_scenario(
        {R"(/expect/metrics=[{"metric":"produce.ack.latency","max":{"max":"5s"}}])",
         leader_crashes.front()}));
    Prospect prospect{scenario, 7, "produce.ack.latency max <= 5 s", {}, {}};

    Slow()
    {
        Cluster cluster(scenario, 7);
        cluster.run();
        prospect.deeds = cluster.deeds();
    }
    bool comes_if_left_alone(std::int64_t seconds, std::uint32_t futures = 0) const
    {
        Odds const odds =
            odds_at(prospect, sim::Instant{} + sim::Duration{seconds * 1'000'000'000}, futures);
        CHECK(odds.tried == std::max(futures, 1U));
        CHECK((odds.came == 0 || odds.came == odds.tried));
        return odds.came != 0;
    }
};

TEST_CASE("of two things that were done only the one matters without which it does not come to it")
{
    Slow const is;

    CHECK(comes_with(is.prospect, {0, 1}));
    CHECK(comes_with(is.prospect, {1}));
    CHECK_FALSE(comes_with(is.prospect, {0}));
}

TEST_CASE("a cluster that is left alone before the crash answers in time, in any future")
{
    Slow const is;

    CHECK_FALSE(is.comes_if_left_alone(19));
    CHECK(is.comes_if_left_alone(39));
    CHECK_FALSE(is.comes_if_left_alone(19, 3));
    CHECK(is.comes_if_left_alone(39, 3));
}

TEST_CASE("who speaks during a run is noticed there, and what is judged in the end at no moment")
{
    Slow const is;
    CHECK_FALSE(noticed_at(is.prospect));

    // Followers cut what the old leader had committed (KIP-101).
    sim::Instant const deposed = sim::Instant{} + sim::Duration{20'000'000'000};
    Prospect cut{std::make_shared<Scenario const>(test::make_scenario(
                     {R"(/protocol={"truncation":"high-watermark"})",
                      R"(/timeline=[{"at":"20s","do":"shutdown","target":"broker:1"}])"})),
                 7,
                 "isr-has-committed",
                 {},
                 {}};
    std::optional<sim::Instant> const moment = noticed_at(cut);
    REQUIRE(moment);
    CHECK(*moment > deposed);
    CHECK(comes_with(cut, {0}));
    // What comes later than that is another case of it.
    cut.until = deposed - sim::Duration{10'000'000'000};
    CHECK_FALSE(comes_with(cut, {0}));
}

TEST_CASE("until a cluster is left alone its run is the same, and then everybody is back at once")
{
    Slow const is;
    sim::Instant const moment = sim::Instant{} + sim::Duration{25'000'000'000};
    Cluster as_it_was(is.scenario, 7);
    Cluster left(
        std::make_shared<Scenario const>(left_alone(*is.scenario, is.prospect.deeds, moment)), 7);

    as_it_was.run_until(moment - sim::Duration{1});
    left.run_until(moment - sim::Duration{1});
    CHECK(as_it_was.digest() == left.digest());
    NodeId const crashed = *left.broker_node(BrokerId{1});
    CHECK_FALSE(left.engine().running(crashed));
    as_it_was.run_until(moment);
    left.run_until(moment);
    CHECK(left.engine().running(crashed));
    CHECK_FALSE(as_it_was.engine().running(crashed));
}

}  // namespace odradek::kafka::explain
