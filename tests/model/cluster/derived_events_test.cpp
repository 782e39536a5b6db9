// Unit tests for the events that are derived from successive states.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "model/base/observations/any.h"
#include "model/cluster/steps/derived_events.h"

namespace odradek::tests::derived_events {

using namespace kafka;

namespace {

TopicPartition const orders{TopicId{1}, 0};

std::vector<BrokerId> ids(std::vector<int> const& numbers)
{
    std::vector<BrokerId> brokers(numbers.size());
    std::ranges::transform(numbers, brokers.begin(), [](int number) { return BrokerId{number}; });
    return brokers;
}

PartitionChanged state(int leader, int leader_epoch, int version, std::vector<int> const& isr)
{
    return {orders,         BrokerId{leader}, Epoch{leader_epoch}, PartitionEpoch{version},
            ids({1, 2, 3}), ids(isr)};
}

// "IsrShrunk 2; " for each event, with its broker or its new leader.
std::string derive(DerivedEvents& events, Observation const& observation, std::int64_t time = 0)
{
    std::string text;
    for (Observation const& event : events.derive(sim::Instant{time}, observation))
        visit(
            [&](auto const& derived) {
                text += describe_name(&derived);
                if constexpr (requires { derived.broker.value; })
                    text += " " + std::to_string(derived.broker.value);
                else if constexpr (requires { derived.unclean; })
                    text += (derived.unclean ? " unclean " : " ") +
                            std::to_string(derived.leader.value);
                text += "; ";
            },
            event);
    return text;
}

}  // namespace

TEST_CASE("a failover is a resignation, an election and one event for each replica that leaves")
{
    DerivedEvents events;
    CHECK(derive(events, state(1, 0, 0, {1, 2, 3})).empty());
    CHECK(derive(events, state(3, 1, 1, {3})) ==
          "LeaderResigned 1; LeaderElected 3; IsrShrunk 1; IsrShrunk 2; ");
    CHECK(derive(events, state(2, 2, 2, {2})) ==
          "LeaderResigned 3; LeaderElected unclean 2; IsrShrunk 3; IsrExpanded 2; ");
}

TEST_CASE("an ISR change counts once, whether its leader or the controller reports it first")
{
    auto const report = [](int version, std::vector<int> const& isr) {
        return IsrCommitted{BrokerId{1}, orders, Epoch{0}, PartitionEpoch{version}, ids(isr)};
    };
    DerivedEvents events;
    derive(events, state(1, 0, 0, {1, 2, 3}));
    CHECK(derive(events, state(1, 0, 1, {1, 2})) == "IsrShrunk 3; ");
    CHECK(derive(events, report(1, {1, 2})).empty());
    CHECK(derive(events, report(2, {1})) == "IsrShrunk 2; ");
    CHECK(derive(events, report(3, {1, 2})) == "IsrExpanded 2; ");
    CHECK(derive(events, state(1, 0, 2, {1})).empty());
    CHECK(derive(events, state(1, 0, 3, {1, 2})).empty());
}

TEST_CASE("a failed send is an error of its own, unless an attempt has just failed with it")
{
    RecordsFailed const failure{0, orders, {}, Error::request_timed_out};
    DerivedEvents events;
    CHECK(derive(events, failure) == "ProduceError; ");
    derive(events, ProduceError{0, orders, Error::request_timed_out}, 1);
    CHECK(derive(events, failure, 1).empty());
    CHECK(derive(events, failure, 1) == "ProduceError; ");
    derive(events, ProduceError{0, orders, Error::request_timed_out}, 2);
    CHECK(derive(events, failure, 3) == "ProduceError; ");
}

}  // namespace odradek::tests::derived_events
