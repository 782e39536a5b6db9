#include "model/analysis/guided/search.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "model/analysis/guided/admission.h"
#include "model/analysis/guided/data_loss_limit.h"
#include "model/analysis/guided/sequences.h"
#include "model/scenario/reader.h"
#include "tests/support/model_cluster.h"

namespace odradek::tests::search_test {

using namespace kafka;
using namespace sim::literals;
using guided::Trial;

namespace {

constexpr std::uint64_t seed = 5;

Scenario small_scenario(std::vector<std::string> set = {})
{
    set.insert(set.begin(), {"/workloads/payments/rate=5/s", "/run/duration=40s"});
    return test::make_scenario(set);
}

std::vector<Trial> trials_of(Scenario const& scenario, std::size_t count)
{
    guided::Search search(scenario, seed);
    std::vector<Trial> trials;
    while (trials.size() < count) {
        trials.push_back(search.next().value());
        REQUIRE(trials.back().error == "");
    }
    return trials;
}

sim::Duration begin_of(Step const& step) { return std::get<At>(step.trigger).at; }

}  // namespace

TEST_CASE("a search starts without faults, and repeats from its seed")
{
    std::vector<Trial> const first = trials_of(small_scenario(), 30);
    std::vector<Trial> const second = trials_of(small_scenario(), 30);
    CHECK(first.front().steps.empty());
    std::set<std::string> digests;
    for (std::size_t i = 0; i < first.size(); ++i) {
        CHECK(first[i].result.digest == second[i].result.digest);
        digests.insert(first[i].result.digest);
    }
    CHECK(digests.size() > 20);
}

TEST_CASE("every trial repeats from its scenario file, and the moves include operator actions")
{
    Scenario const scenario = small_scenario(
        {"/cluster/config/log.dirs=d0,d1", R"(/cluster/controllers={"count":3})",
         R"(/timeline=[{"at":"20s","do":"pause","target":"leader:orders-0","for":"2s"}])"});
    std::set<Verb> verbs;
    int early_ends = 0;
    for (Trial const& trial : trials_of(scenario, 150)) {
        ReadResult const read =
            read_scenario(resolved_json(guided::scenario_of(scenario, seed, trial.steps)), "trial");
        REQUIRE_MESSAGE(!read.has_errors(), render(read.diagnostics));
        RunResult const fresh = Cluster(std::make_shared<Scenario>(read.variants[0]), seed).run();
        CHECK((fresh.end > trial.result.end) == trial.ended_early);
        CHECK((fresh.events == trial.result.events) != trial.ended_early);
        CHECK((fresh.bytes_on_the_wire == trial.result.bytes_on_the_wire) != trial.ended_early);
        early_ends += trial.ended_early;
        CHECK((fresh.verdict == RunResult::Verdict::violated) == !trial.failures.empty());
        CHECK(fresh.verdict == trial.result.verdict);
        for (Finding const& notice : kafka::test::notices_in(fresh))
            CHECK((notice.name != "step-refused" || notice.is_allowed()));
        for (Step const& step : trial.steps)
            verbs.insert(step.action.verb);
    }
    CHECK(early_ends > 0);
    for (Verb const verb : {Verb::crash, Verb::partition, Verb::reassign, Verb::elect_leaders,
                            Verb::clock, Verb::disk_full})
        CHECK(verbs.contains(verb));
}

TEST_CASE("a chaos section limits the faults, their number, their overlap and their times")
{
    Scenario const scenario = small_scenario({R"json(/chaos={"from":"10s","until":"30s",
        "budget":{"brokersDown":1},
        "faults":[{"every":"5s","do":"pause","target":"broker:*(1)","for":"3s","limit":3}]})json"});
    std::size_t most_pauses = 0;
    for (Trial const& trial : trials_of(scenario, 80)) {
        std::vector<Step> pauses;
        for (Step const& step : trial.steps) {
            CHECK(begin_of(step) >= 10_s);
            CHECK(begin_of(step) < 30_s);
            if (step.action.verb == Verb::reassign || step.action.verb == Verb::elect_leaders)
                continue;
            REQUIRE(step.action.verb == Verb::pause);
            CHECK(step.action.lasts->value == 3_s);
            if (!pauses.empty() && pauses.back().action.target != step.action.target)
                CHECK(begin_of(step) >= begin_of(pauses.back()) + 3_s);
            pauses.push_back(step);
        }
        most_pauses = std::max(most_pauses, pauses.size());
    }
    CHECK(most_pauses == 3);
}

TEST_CASE("built-in faults discard the data of one broker at most, and delay nothing past healing")
{
    std::size_t most_victims = 0;
    for (Trial const& trial : trials_of(small_scenario(), 150)) {
        std::set<std::string> victims;
        for (Step const& step : trial.steps) {
            Action const& action = step.action;
            if (auto const* link = std::get_if<LinkDetails>(&action.with); link && link->is.latency)
                CHECK(begin_of(step) + action.lasts->value + link->is.latency->value < 40_s + 1_ms);
            if (action.verb != Verb::power_loss && action.verb != Verb::disk_wipe)
                continue;
            for (SelectorTerm const& term : action.target.terms) {
                CHECK(term.kind != SelectorKind::brokers);
                if (term.kind == SelectorKind::broker)
                    victims.insert(to_string(term));
            }
        }
        most_victims = std::max(most_victims, victims.size());
    }
    CHECK(most_victims == 1);
}

TEST_CASE("no other broker crashes while one loses data, unless the budget permits it")
{
    auto const overlaps = [](std::vector<std::string> set) {
        set.emplace_back(
            R"(/timeline=[{"at":"20s","do":"power-loss","target":"broker:1","for":"9s"}])");
        int count = 0;
        for (Trial const& trial : trials_of(small_scenario(set), 60))
            for (Step const& step : trial.steps)
                for (SelectorTerm const& term : step.action.target.terms)
                    count += step.action.verb == Verb::crash && to_string(term) == "broker:2" &&
                             begin_of(step) > 10_s;
        return count;
    };
    CHECK(overlaps({}) == 0);
    CHECK(overlaps({"/chaos/budget/keepInSync=0"}) > 0);
}

TEST_CASE("with ZooKeeper, a topic's min.insync.replicas decides which faults may join a data loss")
{
    for (int const min_isr : {1, 2}) {
        Cluster cluster(
            std::make_shared<Scenario>(small_scenario(
                {"/run/kafka=3.9", R"(/cluster/controllers={"mode":"zookeeper"})",
                 "/cluster/config/min.insync.replicas=1",
                 "/topics/orders/config/min.insync.replicas=" + std::to_string(min_isr)})),
            seed);
        cluster.run();
        auto const fault = [&](Verb verb, std::size_t broker) {
            guided::Move move{{}, {.verb = verb}, {}};
            move.impact.touched = {cluster.brokers()[broker]};
            return move;
        };
        guided::DataLossLimit const limit(cluster);
        std::vector<guided::Move> const loss{fault(Verb::power_loss, 0)};
        CHECK(limit.allows(fault(Verb::pause, 1), loss, cluster.situation()) == (min_isr == 1));
        CHECK(limit.allows(fault(Verb::crash, 0), loss, cluster.situation()));
    }
}

TEST_CASE("a share consumer's connections are not reset, unless the budget permits it")
{
    auto const resets = [](std::vector<std::string> set) {
        set.emplace_back("/run/kafka=4.4");
        set.emplace_back("/cluster/config/offsets.topic.num.partitions=1");
        set.emplace_back("/cluster/config/share.coordinator.state.topic.num.partitions=1");
        set.emplace_back(R"(/workloads/workers={"type":"share-group","group":"w","members":4,
                                                "topics":["orders"]})");
        int count = 0;
        for (Trial const& trial : trials_of(small_scenario(set), 120))
            for (Step const& step : trial.steps)
                if (auto const* link = std::get_if<LinkDetails>(&step.action.with))
                    for (Selector const& side : step.action.between)
                        for (SelectorTerm const& term : side.terms)
                            count += link->is.reset && term.name == "workers";
        return count;
    };
    CHECK(resets({}) == 0);
    CHECK(resets({"/chaos/budget/keepInSync=0"}) > 0);
}

TEST_CASE("records are not deleted while a broker is down, unless the budget permits it")
{
    auto const admits_deletion = [](std::vector<std::string> const& set) {
        Scenario const searched = small_scenario(set);
        Cluster cluster(std::make_shared<Scenario>(guided::scenario_of(searched, seed, {})), seed);
        cluster.run_until(sim::Instant{} + 25_s);
        guided::Random random(seed);
        guided::MoveRequest const request{
            guided::index_of(guided::MoveKind::delete_records), cluster.now(), {}, {}};
        guided::Move const move = guided::draw_move(request, cluster.situation(), random).value();
        return guided::is_admitted(move, {}, cluster, searched, {});
    };
    std::string const crash =
        R"(/timeline=[{"at":"4s","do":"crash","target":"broker:3","for":"1m"}])";
    CHECK(admits_deletion({}));
    CHECK(!admits_deletion({crash}));
    CHECK(admits_deletion({crash, "/chaos/budget/keepInSync=0"}));
}

TEST_CASE("some faults begin just before a step of the scenario")
{
    Scenario const scenario = small_scenario({R"(/timeline=[{"at":"31s","do":"add-partitions",
        "with":{"topic":"orders","partitions":8}}])"});
    CHECK(std::ranges::any_of(trials_of(scenario, 50), [](Trial const& trial) {
        return !trial.steps.empty() && begin_of(trial.steps.front()) == 31_s - 1_ns;
    }));
}

TEST_CASE("a search makes more runs with a single move if most runs fail")
{
    auto const single_moves = [](std::vector<std::string> const& set) {
        return std::ranges::count_if(trials_of(small_scenario(set), 50),
                                     [](Trial const& trial) { return trial.steps.size() == 1; });
    };
    CHECK(single_moves({R"(/expect/metrics=[{"metric":"produce.ack.latency",
                                            "max":{"max":"1s"}}])"}) > single_moves({}) + 5);
}

TEST_CASE("the moves of a sequence affect the nodes that it names")
{
    Cluster cluster(std::make_shared<Scenario>(small_scenario()), seed);
    cluster.run_until(sim::Instant{} + 10_s);
    Situation const now = cluster.situation();
    guided::Random random(seed);
    int faults = 0;
    for (int i = 0; i < 100; ++i)
        for (auto request : guided::draw_sequence(cluster.now(), {}, now, random)) {
            request.at = cluster.now();
            auto const move = guided::draw_move(request, now, random);
            if (!move || guided::is_operator_action(move->action))
                continue;
            ++faults;
            std::set<NodeId> named(request.nodes.begin(), request.nodes.end());
            if (!move->action.between.empty())
                named.insert(request.recipients.begin(), request.recipients.end());
            auto const& touched = move->impact.touched;
            CHECK((std::set<NodeId>(touched.begin(), touched.end()) == named));
        }
    CHECK(faults > 150);
}

TEST_CASE("a stopped run is no trial")
{
    guided::Search search(small_scenario(), seed);
    CHECK_FALSE(search.next([] { return true; }));
    CHECK(search.state_count() == 0);
    CHECK(search.next());
    CHECK(search.state_count() > 0);
}

}  // namespace odradek::tests::search_test
