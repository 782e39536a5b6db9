// How a member comes from what it has to what it is to have. The cases are facts of Kafka's
// CurrentAssignmentBuilderTest.
#include "model/kafka/group/consumer_group_reconciliation.h"

#include <doctest/doctest.h>

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "model/base/switches/rules/consumer_groups.h"

namespace odradek::tests::consumer_group_reconciliation_test {

using namespace odradek::kafka;

namespace {

Partitions of(std::initializer_list<std::int32_t> numbers)
{
    Partitions partitions;
    for (std::int32_t const number : numbers)
        partitions.push_back({TopicId{1}, number});
    return partitions;
}

struct Case {
    std::string what;
    MemberProgress has;
    std::int32_t target_epoch;
    Partitions target;
    std::optional<Partitions> owned;  // As it says.
    Partitions taken;                 // By somebody else.
    MemberProgress next;
};

constexpr MemberState stable = MemberState::stable;
constexpr MemberState unrevoked = MemberState::unrevoked_partitions;
constexpr MemberState unreleased = MemberState::unreleased_partitions;

std::vector<Case> const cases{
    {"the same in a new epoch",
     {10, 10, stable, of({1, 2, 3}), {}},
     11,
     of({1, 2, 3}),
     {},
     {},
     {11, 10, stable, of({1, 2, 3}), {}}},
    {"more, which nobody has",
     {10, 10, stable, of({1, 2, 3}), {}},
     11,
     of({1, 2, 3, 4}),
     {},
     {},
     {11, 10, stable, of({1, 2, 3, 4}), {}}},
    {"less: it gives back in its old epoch",
     {10, 10, stable, of({1, 2, 3}), {}},
     11,
     of({2, 3, 4}),
     {},
     {},
     {10, 10, unrevoked, of({2, 3}), of({1})}},
    {"more, which somebody else has",
     {10, 10, stable, of({1, 2, 3}), {}},
     11,
     of({1, 2, 3, 4}),
     {},
     of({4}),
     {11, 10, unreleased, of({1, 2, 3}), {}}},
    {"less of what it does not have, by its own word",
     {10, 10, stable, of({4, 5, 6}), {}},
     11,
     of({4, 5, 7}),
     of({}),
     of({7}),
     {11, 10, unreleased, of({4, 5}), {}}},
    {"everything is given back",
     {10, 10, unrevoked, of({2, 3}), of({1})},
     11,
     of({2, 3}),
     of({2, 3}),
     {},
     {11, 10, stable, of({2, 3}), {}}},
    {"it does not say what it has",
     {10, 10, unrevoked, of({2, 3}), of({1})},
     12,
     of({3}),
     {},
     {},
     {10, 10, unrevoked, of({2, 3}), of({1})}},
    {"it still has what it is to give back",
     {10, 10, unrevoked, of({2, 3}), of({1})},
     12,
     of({3}),
     of({1, 2, 3}),
     {},
     {10, 10, unrevoked, of({2, 3}), of({1})}},
    {"it has given back, and is to give back more: one epoch further",
     {10, 10, unrevoked, of({2, 3}), of({1})},
     12,
     of({3}),
     of({2, 3}),
     {},
     {11, 10, unrevoked, of({3}), of({2})}},
    {"it has given back, and waits for others",
     {11, 10, unrevoked, of({2, 3}), {}},
     11,
     of({2, 3, 4}),
     of({2, 3}),
     of({4}),
     {11, 11, unreleased, of({2, 3}), {}}},
    {"what it waited for is not to be its own any more",
     {11, 11, unreleased, of({2, 3}), {}},
     12,
     of({2, 3}),
     {},
     of({4}),
     {12, 11, stable, of({2, 3}), {}}},
    {"what it waited for is free",
     {11, 11, unreleased, of({2, 3}), {}},
     11,
     of({2, 3, 4}),
     {},
     {},
     {11, 11, stable, of({2, 3, 4}), {}}},
    {"it goes on waiting",
     {11, 11, unreleased, of({2, 3}), {}},
     11,
     of({2, 3, 4}),
     {},
     of({4}),
     {11, 11, unreleased, of({2, 3}), {}}},
    {"while it waits it is to give back something",
     {11, 11, unreleased, of({2, 3}), {}},
     12,
     of({3}),
     {},
     of({4}),
     {11, 11, unrevoked, of({3}), of({2})}},
};

MemberProgress next_of(Case const& one, ProtocolSwitches const& switches = {})
{
    ConsumerGroup group("g");
    group.set_progress("m", one.has);
    group.set_progress("other", {10, 10, stable, one.taken, {}});
    return reconcile(one.has, {one.target_epoch, one.target, one.owned, group, switches});
}

}  // namespace

TEST_CASE("a member gives back first, moves on to the next epoch, and gets what nobody has")
{
    for (Case const& one : cases) {
        CAPTURE(one.what);
        CHECK(next_of(one) == one.next);
    }
}

TEST_CASE("without the rule that partitions are released first, two members have the same")
{
    ProtocolSwitches switches;
    switches[rule::released_before_assigned] = false;
    MemberProgress const next = next_of(cases[3], switches);
    CHECK(next.state == stable);
    CHECK(next.assigned == of({1, 2, 3, 4}));
}

TEST_CASE("what a member has just given back is its own again at once since 4.1 (KAFKA-19449)")
{
    Case const one{"", {10, 10, unrevoked, of({2, 3}), of({1})}, 12, of({1, 2, 3}), of({2, 3}), {},
                   {}};
    CHECK(next_of(one, default_switches({4, 0})) ==
          MemberProgress{12, 10, unreleased, of({2, 3}), {}});
    CHECK(next_of(one, default_switches({4, 1})) ==
          MemberProgress{12, 10, stable, of({1, 2, 3}), {}});
}

TEST_CASE("who has more to give back stays in its epoch since 4.2")
{
    Case const one{"", {10, 10, unrevoked, of({2, 3}), of({1})}, 12, of({3}), of({2, 3}), {}, {}};
    CHECK(next_of(one, default_switches({4, 1})).epoch == 11);
    CHECK(next_of(one, default_switches({4, 2})).epoch == 10);
}

}  // namespace odradek::tests::consumer_group_reconciliation_test
