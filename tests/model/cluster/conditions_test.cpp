// Unit tests for conditions: which events match, and when a condition becomes true.
#include <doctest/doctest.h>

#include <optional>
#include <string>

#include "model/base/observations/any.h"
#include "model/cluster/steps/conditions.h"

namespace odradek::kafka::test {

namespace {

Condition event(std::string name, Labels where = {}, std::int64_t count = 1)
{
    return {EventCondition{std::move(name), std::move(where), count}};
}

LeaderElected election(std::int32_t leader, bool unclean = false)
{
    return {{TopicId{1}, 0}, BrokerId{leader}, Epoch{1}, unclean};
}

Names names()
{
    Names names;
    names.add_topic(TopicId{1}, "orders");
    names.add_client("payments[0]");
    return names;
}

std::optional<std::int64_t> no_metric(MetricCondition const& /*condition*/) { return std::nullopt; }

// Whether the observation makes the condition true.
bool counts(Condition const& condition, Observation const& fact)
{
    ConditionState state(condition);
    state.see(fact, names());
    return state.became_true({}, no_metric);
}

}  // namespace

TEST_CASE("an event condition matches by name and by its `where` fields")
{
    CHECK(counts(event("LeaderElected"), election(2)));
    CHECK(counts(event("LeaderElected"), election(2, true)));
    CHECK(counts(event("UncleanLeaderElected"), election(2, true)));
    CHECK_FALSE(counts(event("UncleanLeaderElected"), election(2)));
    CHECK_FALSE(counts(event("IsrShrunk"), election(2)));

    CHECK(counts(event("LeaderElected", {{"topic", "orders"}, {"leader", "2"}}), election(2)));
    CHECK_FALSE(counts(event("LeaderElected", {{"topic", "other"}}), election(2)));
    CHECK_FALSE(counts(event("LeaderElected", {{"leader", "3"}}), election(2)));
    CHECK_FALSE(counts(event("LeaderElected", {{"client", "payments[0]"}}), election(2)));
    CHECK(counts(
        event("ProduceError", {{"client", "payments[0]"}, {"error", "NOT_LEADER_OR_FOLLOWER"}}),
        ProduceError{0, {TopicId{1}, 0}, Error::not_leader_or_follower}));
    CHECK(counts(event("ConfigChanged", {{"topic", "orders"}, {"value", "2"}}),
                 ConfigChanged{"topic orders", "min.insync.replicas", "2"}));
    CHECK(counts(event("GroupStateChanged", {{"state", "Stable"}}),
                 GroupStateChanged{.group = "billing", .to = GroupState::stable}));
    CHECK(counts(event("GroupStable"), GroupStateChanged{.to = GroupState::stable}));
}

TEST_CASE("a fenced transaction has an unknown outcome, even if the producer reports an abort")
{
    TransactionEnded fenced;
    fenced.outcome = TransactionOutcome::aborted;
    fenced.error = Error::producer_fenced;
    CHECK(counts(event("TransactionUnknown"), fenced));
    CHECK_FALSE(counts(event("TransactionAborted"), fenced));
}

TEST_CASE("a condition with a count of 2 becomes true at every second event")
{
    Condition const twice = event("LeaderElected", {}, 2);
    ConditionState state(twice);
    std::string came_true;
    for (int i = 0; i < 5; ++i) {
        state.see(election(1), names());
        came_true += state.became_true({}, no_metric) ? '!' : '.';
        came_true += state.became_true({}, no_metric) ? '!' : ' ';
    }
    CHECK(came_true == ". ! . ! . ");
}

TEST_CASE("events at one instant each make a condition true")
{
    Condition const twice = event("LeaderElected", {}, 2);
    ConditionState state(twice);
    for (int i = 0; i < 5; ++i)
        state.see(election(1), names());
    CHECK(state.times_became_true({}, no_metric) == 2);
    state.see(election(1), names());
    CHECK(state.times_became_true({}, no_metric) == 1);
}

TEST_CASE("the topic and the partition must match the same entry of a list")
{
    PartitionsLost const lost{0, "billing", {{TopicId{1}, 0}, {TopicId{2}, 1}}};
    CHECK(counts(event("PartitionsLost", {{"topic", "orders"}, {"partition", "0"}}), lost));
    CHECK(counts(event("PartitionsLost", {{"partition", "1"}}), lost));
    CHECK_FALSE(counts(event("PartitionsLost", {{"topic", "orders"}, {"partition", "1"}}), lost));
}

TEST_CASE("a condition can match a process crash")
{
    Condition const condition = event("ProcessCrashed", {{"broker", "2"}});
    ConditionState state(condition);
    state.see(WorldEvent{WorldEvent::Kind::process_started, "broker-2", BrokerId{2}}, names());
    state.see(WorldEvent{WorldEvent::Kind::process_crashed, "broker-3", BrokerId{3}}, names());
    CHECK_FALSE(state.became_true({}, no_metric));
    state.see(WorldEvent{WorldEvent::Kind::process_crashed, "broker-2", BrokerId{2}}, names());
    CHECK(state.became_true({}, no_metric));
}

TEST_CASE("a copy of a condition counts events independently")
{
    Condition const twice = event("LeaderElected", {}, 2);
    ConditionState one(twice);
    one.see(election(1), names());
    ConditionState other = one;
    other.see(election(1), names());
    CHECK(other.became_true({}, no_metric));
    CHECK_FALSE(one.became_true({}, no_metric));
}

TEST_CASE("a metric makes its condition true when it has been so for long enough, without a break")
{
    MetricCondition isr;
    isr.metric = "partition.log-end";
    isr.op = Comparison::less;
    isr.value = {Quantity::Unit::count, 3};
    isr.holds = sim::Duration{10};
    Condition const condition{isr};
    ConditionState state(condition);
    std::int64_t value = 2;
    auto const became_true_at = [&](std::int64_t ns) {
        return state.became_true(sim::Instant{ns},
                                 [&](MetricCondition const&) { return std::optional{value}; });
    };
    CHECK_FALSE(became_true_at(100));
    CHECK(state.due_after(sim::Instant{100}) == sim::Instant{110});
    value = 3;
    CHECK_FALSE(became_true_at(105));
    CHECK_FALSE(state.due_after(sim::Instant{105}));
    value = 2;
    CHECK_FALSE(became_true_at(112));
    CHECK_FALSE(became_true_at(121));
    CHECK(became_true_at(122));
    CHECK_FALSE(became_true_at(123));
}

TEST_CASE("a metadata metric is evaluated again only after a metadata change")
{
    auto const times_asked = [](std::string const& metric) {
        MetricCondition is;
        is.metric = metric;
        is.op = Comparison::greater;
        Condition const condition{is};
        ConditionState state(condition);
        int asked = 0;
        for (std::uint64_t const metadata : {5, 5, 6, 6})
            state.holds({},
                        MetricSource([&](MetricCondition const&) { return std::optional{++asked}; },
                                     metadata));
        return asked;
    };
    CHECK(times_asked("partition.isr") == 2);
    CHECK(times_asked("partition.log-end") == 4);
}

TEST_CASE("a negated event condition is true until the event occurs")
{
    Condition const condition{NoneOf{{event("LeaderElected")}}};
    ConditionState state(condition);
    CHECK(state.became_true({}, no_metric));
    state.see(election(1), names());
    CHECK_FALSE(state.became_true({}, no_metric));
}

}  // namespace odradek::kafka::test
