// Who owns a partition, what a group has committed, and what became of the records.
#include <doctest/doctest.h>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/kafka/group/consumer_group_records.h"
#include "tests/model/check/court.h"

namespace odradek::kafka::check::test {

namespace {

void has(Court& court, std::uint32_t client, std::int32_t generation,
         std::vector<TopicPartition> owned, bool at_most_once = false)
{
    court.see(
        PartitionsAssigned{client, "billing", generation, "member", owned, owned, at_most_once});
}

void gives_back(Court& court, std::uint32_t client, std::int32_t generation)
{
    court.see(PartitionsRevoked{client, "billing", generation, {orders}});
}

// `at`: where the coordinator's log says so.
void commits(Court& court, std::int64_t offset, Offset at = no_offset, Epoch epoch = Epoch{0})
{
    court.see(OffsetCommitted{BrokerId{1}, "billing", "member", 1, orders, Offset{offset}, false,
                              epoch, at});
}

void acknowledged(Court& court, std::int64_t offset)
{
    court.see(OffsetsAcknowledged{0, "billing", 1, {{orders, Offset{offset}}}, false});
}

void goes_on(Court& court, std::int64_t offset)
{
    court.see(PositionFromCommitted{0, "billing", orders, Offset{offset}});
}

void works_on(Court& court, std::int64_t from, std::int64_t to, std::uint32_t client = 0)
{
    court.see(RecordsProcessed{client, "billing", orders, Offset{from}, Offset{to}});
}

void is_now(Court& court, GroupState state, std::int32_t generation, std::int32_t broker = 1)
{
    GroupStateChanged change;
    change.broker = BrokerId{broker};
    change.group = "billing";
    change.generation = generation;
    change.to = state;
    court.see(change);
}

// The group's coordinator writes that a member is none any more, at `offset` and in `epoch` of its
// own; the group is in epoch 3 by that.
void forgets(Court& court, std::string const& member, std::int64_t offset = 0,
             std::int32_t epoch = 0)
{
    std::vector<CoordinatorRecord> records;
    forget_member("billing", member, records);
    records.push_back(group_epoch_record("billing", 3));
    court.see(RecordsAppended{
        BrokerId{1}, offsets_log, true,
        make_coordinator_batch(std::move(records), {})->stamped(Offset{offset}, Epoch{epoch})});
}

void coordinates(Court& court, std::int32_t broker, std::int32_t epoch, std::int64_t log_end)
{
    court.see(BecameLeader{BrokerId{broker}, offsets_log, Epoch{epoch}, PartitionEpoch{epoch},
                           Offset{log_end}, Offset{0}});
}

}  // namespace

TEST_CASE("group-single-owner: two members do not own a partition in one generation")
{
    for (std::int32_t const generation : {1, 2}) {
        CAPTURE(generation);
        Court court;
        has(court, 0, 1, {orders});
        has(court, 1, generation, {orders});
        CHECK(court.said() == (generation == 1 ? "group-single-owner 1" : ""));
    }
}

TEST_CASE("group-single-owner: who gives a partition back has it until then")
{
    Court court;
    has(court, 0, 1, {orders});
    SUBCASE("another has got it in the same generation")
    {
        has(court, 1, 2, {orders});
        gives_back(court, 0, 2);
        CHECK(court.said() == "group-single-owner 1");
    }
    SUBCASE("another gets it in the next one")
    {
        gives_back(court, 0, 2);
        has(court, 1, 3, {orders});
        CHECK(court.said() == "");
    }
}

TEST_CASE("committed-offset-monotonic: neither a commit nor where a member goes on is behind")
{
    Court court;
    has(court, 0, 1, {orders});
    SUBCASE("a commit")
    {
        commits(court, 10);
        commits(court, 9);
        CHECK(court.said() == "committed-offset-monotonic 1");
    }
    SUBCASE("a commit behind where the log was cut")
    {
        commits(court, 10);
        PositionMoved cut;
        cut.partition = orders;
        cut.from = Offset{10};
        cut.to = Offset{5};
        cut.truncated = true;
        court.see(cut);
        works_on(court, 5, 7);
        commits(court, 7);
        CHECK(court.said() == "");
        commits(court, 6);
        CHECK(court.said() == "committed-offset-monotonic 1");
    }
    SUBCASE("a commit of which a deposed coordinator hears late")
    {
        court.see(TopicCreated{offsets_log.topic, "__consumer_offsets", 1});
        commits(court, 10);
        coordinates(court, 2, 1, 0);
        commits(court, 9);
        CHECK(court.said() == "");
    }
    SUBCASE("a commit that a new coordinator counts again")
    {
        commits(court, 9, Offset{20});
        commits(court, 10, Offset{21});
        commits(court, 9, Offset{20});
        CHECK(court.said() == "");
        SUBCASE("and nothing else that goes back") { commits(court, 9, Offset{22}); }
        SUBCASE("and nothing that has taken its place") { commits(court, 9, Offset{20}, Epoch{1}); }
        CHECK(court.said() == "committed-offset-monotonic 1");
    }
    SUBCASE("a position")
    {
        acknowledged(court, 10);
        goes_on(court, 10);
        CHECK(court.said() == "");
        goes_on(court, 9);
        CHECK(court.said() == "committed-offset-monotonic 1");
    }
    SUBCASE("a position that somebody hears of when others have gone on")
    {
        has(court, 1, 2, {orders});
        acknowledged(court, 10);
        goes_on(court, 5);
        CHECK(court.said() == "");
    }
    SUBCASE("nothing is found of a commit that was acknowledged")
    {
        acknowledged(court, 10);
        OffsetReset reset;
        reset.partition = orders;
        reset.to = Offset{0};
        reset.reason = words::ResetReason::nothing_committed;
        court.see(reset);
        CHECK(court.said() == "committed-offset-monotonic 1");
    }
    SUBCASE("a group that nobody was in may have forgotten it")
    {
        acknowledged(court, 10);
        is_now(court, GroupState::empty, 2);
        goes_on(court, 0);
        CHECK(court.said() == "");
    }
}

TEST_CASE("early-commit: what is committed was worked on")
{
    Court court;
    has(court, 0, 1, {orders});
    goes_on(court, 5);
    works_on(court, 5, 10);
    commits(court, 10);
    CHECK(court.said() == "");
    commits(court, 12);
    CHECK(court.said() == "early-commit 2");
}

TEST_CASE("committed-offset-monotonic: members are called by their clients, not by their ids")
{
    Court court;
    has(court, 0, 1, {orders});
    commits(court, 10);
    commits(court, 5);
    CHECK(court.first() == "group billing: the committed offset for orders-0 decreased from 10 to "
                           "5 in a commit by payments[0] "
                           "in generation 1");
    CHECK(court.proof("committed-offset-monotonic") ==
          "offset 10 of orders-0 is committed by payments[0] in generation 1\n"
          "offset 5 of orders-0 is committed by payments[0] in generation 1\n");
}

TEST_CASE("double-processing: by the pattern at most once nothing is worked on twice")
{
    for (bool const at_most_once : {true, false}) {
        CAPTURE(at_most_once);
        Court court;
        has(court, 0, 1, {orders}, at_most_once);
        BatchRef const records = check::test::batch(0, 13)->stamped(Offset{0}, Epoch{0});
        court.sent(records);
        court.see(RecordsConsumed{0, orders, Offset{0}, Offset{13}, {records}, Offset{13}});
        works_on(court, 0, 10);
        works_on(court, 10, 12, 1);
        CHECK(court.said() == "");
        works_on(court, 11, 13, 1);
        CHECK(court.said() == (at_most_once ? "double-processing 1" : ""));
    }
}

TEST_CASE("group-owns-all: a stable group leaves nothing to nobody")
{
    for (bool const owned : {true, false}) {
        CAPTURE(owned);
        Court court;
        has(court, 0, 1, {orders});
        is_now(court, GroupState::stable, 2);
        has(court, 0, 2, owned ? std::vector{orders} : std::vector{refunds});
        court.ends_with(1, {}, 0);
        court.see_after(sim::Duration{30'000'000'000}, ClientFinished{1});
        court.finish();
        CHECK(court.exercised("group-owns-all") == 1);
        CHECK(court.said() == (owned ? "" : "group-owns-all 1"));
    }
}

TEST_CASE("offset-retention-kept: what a group may need is not forgotten (KIP-211)")
{
    constexpr sim::Duration minute{60'000'000'000};
    Court court;
    has(court, 0, 1, {orders});
    is_now(court, GroupState::stable, 1);
    commits(court, 10);
    OffsetExpired const expired{BrokerId{1}, "billing", orders, minute};
    SUBCASE("a member reads it")
    {
        court.see_after(minute * 2, expired);
        CHECK(court.said() == "offset-retention-kept 1");
    }
    SUBCASE("members come together")
    {
        is_now(court, GroupState::preparing_rebalance, 1);
        court.see_after(minute * 2, expired);
        CHECK(court.said() == "offset-retention-kept 1");
    }
    SUBCASE("nobody is in the group")
    {
        is_now(court, GroupState::empty, 2);
        court.see_after(minute * 2, expired);
        CHECK(court.said() == "");
    }
    SUBCASE("nobody is in the group since a moment ago")
    {
        court.see_after(minute * 2, RecordsProcessed{0, "billing", orders, {}, Offset{1}});
        is_now(court, GroupState::empty, 2);
        court.see_after(minute / 2, expired);
        CHECK(court.said() == "offset-retention-kept 1");
    }
}

TEST_CASE("group-rebalance-ends: in quiet times members come together")
{
    for (GroupState const state : {GroupState::preparing_rebalance, GroupState::stable}) {
        CAPTURE(name_of(state));
        Court court;
        is_now(court, state, 1);
        court.end.settled_for = sim::Duration{60'000'000'000};
        court.see_after(court.end.settled_for, ClientFinished{1});
        court.finish();
        CHECK(court.said() == (state == GroupState::stable ? "" : "group-rebalance-ends 1"));
    }
}

TEST_CASE("group-agrees-with-log: what a coordinator knows is what is written")
{
    Court court;
    court.end.groups = {{BrokerId{1}, orders, ""}, {BrokerId{2}, refunds, "billing is forgotten"}};
    court.finish();
    CHECK(court.exercised("group-agrees-with-log") == 2);
    CHECK(court.said() == "group-agrees-with-log 1");
}

TEST_CASE("group-single-owner: under KIP-848 a partition has one owner at any time")
{
    Court court;
    court.see(TopicCreated{offsets_log.topic, "__consumer_offsets", 1});
    coordinates(court, 1, 0, 0);
    is_now(court, GroupState::assigning, 2);
    has(court, 0, 1, {orders});
    SUBCASE("whatever epochs they are in")
    {
        has(court, 1, 2, {orders});
        CHECK(court.said() == "group-single-owner 1");
    }
    SUBCASE("but for members that the coordinator has given up")
    {
        forgets(court, "member");
        court.see(PartitionsAssigned{1, "billing", 3, "other", {}, {orders}, false});
        gives_back(court, 0, 1);  // It did not know.
        CHECK(court.said() == "");
    }
    SUBCASE("whatever a broker has that hears late that it was to coordinate")
    {
        coordinates(court, 1, 2, 0);
        forgets(court, "member", 5, 2);
        coordinates(court, 2, 1, 5);
        court.see(PartitionsAssigned{1, "billing", 3, "other", {}, {orders}, false});
        CHECK(court.said() == "");
    }
    SUBCASE("whatever one of these is told of its former epoch")
    {
        forgets(court, "sleeper");
        for (std::int32_t const epoch : {2, -1, 3}) {
            CAPTURE(epoch);
            court.see(PartitionsAssigned{1, "billing", epoch, "sleeper", {}, {orders}, false});
            CHECK(court.said() == (epoch == 3 ? "group-single-owner 1" : ""));
        }
    }
    SUBCASE("but not for a static one that takes its own place")
    {
        std::vector<CoordinatorRecord> records;
        forget_member("billing", "member", records);
        records.push_back(member_record("billing", "member", {}));
        court.see(RecordsAppended{
            BrokerId{1}, offsets_log, true,
            make_coordinator_batch(std::move(records), {})->stamped(Offset{0}, Epoch{0})});
        court.see(PartitionsAssigned{1, "billing", 3, "other", {}, {orders}, false});
        CHECK(court.said() == "group-single-owner 1");
    }
    SUBCASE("but not for those whose end was lost with the coordinator")
    {
        forgets(court, "member", 5);
        coordinates(court, 2, 1, 5);
        court.see(PartitionsAssigned{1, "billing", 3, "other", {}, {orders}, false});
        CHECK(court.said() == "group-single-owner 1");
    }
    SUBCASE("nor for those that are in another group of that name,")
    {
        forgets(court, "member");
        std::vector<CoordinatorRecord> records{group_epoch_record("billing", 3)};
        records.front().value = {};
        bool joined = false;
        SUBCASE("which they have not joined yet") {}
        SUBCASE("which they have joined")
        {
            joined = true;
            records.push_back(member_record("billing", "member", {}));
        }
        court.see(RecordsAppended{
            BrokerId{1}, offsets_log, true,
            make_coordinator_batch(std::move(records), {})->stamped(Offset{9}, Epoch{0})});
        court.see(PartitionsAssigned{1, "billing", 2, "other", {}, {orders}, false});
        CHECK(court.said() == (joined ? "group-single-owner 1" : ""));
    }
    SUBCASE("nor for those that a deposed one gives up")
    {
        coordinates(court, 2, 1, 5);
        forgets(court, "member", 5);
        court.see(PartitionsAssigned{1, "billing", 3, "other", {}, {orders}, false});
        CHECK(court.said() == "group-single-owner 1");
    }
    SUBCASE("a removal by a deposed coordinator counts if the next leader's log contains it")
    {
        coordinates(court, 2, 1, 5);
        forgets(court, "member", 5);
        std::string expected = "group-single-owner 1";
        SUBCASE("the deposed coordinator is re-elected")
        {
            coordinates(court, 1, 2, 20);
            expected.clear();
        }
        SUBCASE("it is re-elected after a truncation") { coordinates(court, 1, 2, 5); }
        SUBCASE("another replica has other records there") { coordinates(court, 2, 2, 20); }
        court.see(PartitionsAssigned{1, "billing", 3, "other", {}, {orders}, false});
        CHECK(court.said() == expected);
    }
    SUBCASE("until the group speaks the classic protocol again")
    {
        is_now(court, GroupState::preparing_rebalance, 3);
        has(court, 1, 4, {orders});
        CHECK(court.said() == "");
    }
}

TEST_CASE("group-rebalance-ends: what a deposed coordinator says of its group does not count")
{
    for (std::int32_t const broker : {1, 2}) {
        CAPTURE(broker);
        Court court;
        court.see(TopicCreated{offsets_log.topic, "__consumer_offsets", 1});
        coordinates(court, 2, 1, 0);
        is_now(court, GroupState::preparing_rebalance, 1, broker);
        court.end.settled_for = sim::Duration{60'000'000'000};
        court.see_after(court.end.settled_for, ClientFinished{1});
        court.finish();
        CHECK(court.said() == (broker == 1 ? "" : "group-rebalance-ends 1"));
    }
}

TEST_CASE("group-rebalance-ends: of a group whose coordinator was deposed its successor is asked")
{
    Court court;
    bool still = false;
    SUBCASE("and all is well") {}
    SUBCASE("and it waits, too") { still = true; }
    court.see(TopicCreated{offsets_log.topic, "__consumer_offsets", 1});
    coordinates(court, 1, 1, 0);
    is_now(court, GroupState::preparing_rebalance, 1);
    coordinates(court, 2, 2, 0);
    GroupsEnd now{BrokerId{2}, offsets_log, {}, {}};
    if (still)
        now.rebalancing.insert("billing");
    court.end.groups.push_back(now);
    court.end.settled_for = sim::Duration{60'000'000'000};
    court.see_after(court.end.settled_for, ClientFinished{1});
    court.finish();
    CHECK(court.said() == (still ? "group-rebalance-ends 1" : ""));
}

TEST_CASE("group-moves-few: only what a member has beyond its share goes to another")
{
    // 10 partitions for three members: shares of 4, 3 and 3.
    TargetAssigned target{BrokerId{1}, "billing", 3, "uniform", true, 10, {5, 5, 0}, 3};
    Court court;
    court.see(target);
    CHECK(court.said() == "");
    target.moved = 4;
    court.see(target);
    CHECK(court.said() == "group-moves-few 1");
    // Members that subscribe to other topics cannot have equal shares.
    target.alike = false;
    court.see(target);
    CHECK(court.said() == "group-moves-few 1");
}

}  // namespace odradek::kafka::check::test
