// A consumer in a group, alone with a coordinator and leaders that answer as the test says. Rules
// of ConsumerCoordinatorTest, AbstractCoordinatorTest and KafkaConsumerTest in our words.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>

#include "model/base/observations/groups.h"
#include "tests/model/client/member_bench.h"

namespace odradek::tests::group_member_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

using World = test::MemberWorld;
using test::Member;
using test::orders_0;
using test::orders_1;

std::int64_t done_of(World const& w, TopicPartition partition)
{
    std::int64_t end = 0;
    for (auto const& [at, what] : w.all<RecordsProcessed>())
        if (what.partition == partition)
            end = std::max(end, what.to.value);
    return end;
}

}  // namespace

TEST_CASE("by the clock, what earlier polls gave out is committed every auto.commit.interval.ms")
{
    Member member;
    member.config["auto.commit.interval.ms"] = "1000";
    World w = member.world();
    w.start();
    w.run_until({10'000'000'000});
    auto const& commits = member.coordinator->commits;
    CHECK(commits.size() >= 8);
    CHECK(commits.size() <= 10);
    for (auto const& [at, what] : w.all<OffsetsAcknowledged>())
        CHECK(what.automatic);
    // Never further than what was worked on.
    CHECK(member.coordinator->committed[orders_0].value <= done_of(w, orders_0));
}

TEST_CASE("who works for too long between polls leaves the group, and joins again when it polls")
{
    Member member;
    member.config["max.poll.interval.ms"] = "5000";
    member.load.processing = DurationSpec::constant(7_s);
    World w = member.world();
    w.start();
    w.run_until({6'000'000'000});
    CHECK(member.coordinator->left["member-1"] == 1);
    CHECK(w.all<PartitionsLost>().empty());  // Nobody has told the application yet.
    w.run_until({9'000'000'000});
    CHECK(w.all<PartitionsLost>().size() == 1);
    CHECK(member.coordinator->joins.size() == 2);
}

TEST_CASE(
    "a commit of a former generation costs the application its work, not its membership twice")
{
    Member member;
    member.group.commit = GroupSpec::Commit::synchronous;
    World w = member.world();
    w.start();
    w.run_until({3'000'000'000});
    SUBCASE("the coordinator does not know the generation any more")
    {
        member.coordinator->next_commit = Error::illegal_generation;
        w.run_until({5'000'000'000});
        CHECK(w.all<PartitionsLost>().size() == 1);
        CHECK(member.coordinator->joins.back().member_id == "member-1");
    }
    SUBCASE("the group is rebalancing")
    {
        member.coordinator->next_commit = Error::rebalance_in_progress;
        w.run_until({5'000'000'000});
        CHECK(w.all<PartitionsLost>().empty());
        CHECK(member.coordinator->joins.size() == 2);
    }
    SUBCASE("the coordinator is busy: the same commit is sent again")
    {
        std::size_t const before = member.coordinator->commits.size();
        member.coordinator->next_commit = Error::coordinator_load_in_progress;
        w.run_until({5'000'000'000});
        CHECK(member.coordinator->joins.size() == 1);
        auto const& commits = member.coordinator->commits;
        bool same = false;
        for (std::size_t i = before; i + 1 < commits.size(); ++i)
            same |= commits[i].partitions == commits[i + 1].partitions;
        CHECK(same);
    }
}

TEST_CASE("an eager member gives everything back before it joins, a cooperative one nothing")
{
    for (bool const eager : {true, false}) {
        CAPTURE(eager);
        Member member;
        member.config["partition.assignment.strategy"] = eager ? "range" : "cooperative-sticky";
        World w = member.world();
        w.start();
        w.run_until({5'000'000'000});
        member.coordinator->next_heartbeat = Error::rebalance_in_progress;
        w.run_until({12'000'000'000});
        REQUIRE(member.coordinator->joins.size() == 2);
        CHECK(w.all<PartitionsRevoked>().size() == (eager ? 1 : 0));
        CHECK(member.coordinator->joins[1].protocols[0].metadata.owned.size() == (eager ? 0 : 2));
    }
}

TEST_CASE("a cooperative member gives back what moves, and joins once more")
{
    Member member;
    World w = member.world();
    w.start();
    w.run_until({5'000'000'000});
    member.coordinator->assigned = {orders_0};
    member.coordinator->next_heartbeat = Error::rebalance_in_progress;
    w.run_until({12'000'000'000});
    REQUIRE(w.all<PartitionsRevoked>().size() == 1);
    CHECK(w.all<PartitionsRevoked>()[0].second.partitions == std::vector{orders_1});
    CHECK(member.coordinator->joins.size() == 3);
}

TEST_CASE("a topic that matches the pattern is subscribed to when it is there")
{
    Member member;
    member.load.topics.clear();
    member.load.topic_pattern = "ord.*";
    member.config["metadata.max.age.ms"] = "2000";
    World w = member.world();
    w.start();
    w.run_until({5'000'000'000});
    member.coordinator->topics = {"orders", "ordinary", "returns"};
    w.run_until({12'000'000'000});
    REQUIRE(member.coordinator->joins.size() == 2);
    CHECK(member.coordinator->joins[1].protocols[0].metadata.topics ==
          std::vector<std::string>{"orders", "ordinary"});
}

TEST_CASE("a consumer that is closed commits what was worked on, gives it back and leaves")
{
    Member member;
    World w = member.world();
    w.start();
    w.run_until({4'000'000'000});
    w.with([&](Env const& env, Out& out) { w.client.on_shutdown(env, out); });
    w.run_until({6'000'000'000});
    CHECK(w.exited);
    CHECK(member.coordinator->left["member-1"] == 1);
    CHECK(w.all<PartitionsRevoked>().size() == 1);
    CHECK(member.coordinator->committed[orders_0].value == done_of(w, orders_0));
}

TEST_CASE("a lookup of the coordinator that fails is followed by another one (KAFKA-10793)")
{
    Member member;
    member.coordinator->answers_lookups = false;
    World w = member.world();
    w.start();
    w.run_until({2'000'000'000});
    CHECK(member.coordinator->joins.empty());
    member.coordinator->answers_lookups = true;
    w.run_until({6'000'000'000});
    CHECK(member.coordinator->joins.size() == 1);
}

TEST_CASE("a broken connection to the coordinator refreshes the metadata")
{
    for (char const* protocol : {"classic", "consumer"}) {
        CAPTURE(protocol);
        Member member;
        member.config = {{"auto.offset.reset", "earliest"}, {"group.protocol", protocol}};
        World w = member.world();
        w.start();
        w.run_until({4'000'000'000});
        std::size_t const before = w.requests_of<MetadataRequest>();
        bool breaks = true;
        w.broker = [&](NodeId node, Message const& message) -> test::Answer {
            if (holds_alternative<OffsetCommitRequest>(message) && std::exchange(breaks, false))
                return {{}, true};
            return (*member.coordinator)(node, message);
        };
        w.run_until({12'000'000'000});
        REQUIRE(!breaks);
        CHECK(w.requests_of<MetadataRequest>() == before + 1);
    }
}

TEST_CASE("work in another thread: only what it is done with is committed, and polling goes on")
{
    for (Work const work : {Work::paused, Work::handed_over}) {
        CAPTURE(static_cast<int>(work));
        Member member;
        member.group.commit = GroupSpec::Commit::synchronous;
        member.config["max.poll.interval.ms"] = "3000";
        member.load.work = work;
        member.load.processing = DurationSpec::constant(4_s);
        World w = member.world();
        w.start();
        w.run_until({20'000'000'000});
        CHECK(member.coordinator->left.empty());
        CHECK(member.coordinator->committed[orders_0].value > 0);
        CHECK(member.coordinator->committed[orders_0].value <= done_of(w, orders_0));
    }
}

TEST_CASE("committed is where it reads on, or what is behind the last record")
{
    for (auto const offset :
         {GroupSpec::CommitOffset::position, GroupSpec::CommitOffset::last_record})
        for (Work const work : {Work::between_polls, Work::handed_over}) {
            CAPTURE(static_cast<int>(offset));
            CAPTURE(static_cast<int>(work));
            Member member;
            member.coordinator->markers = true;
            member.group.commit = GroupSpec::Commit::synchronous;
            member.group.offset = offset;
            member.load.work = work;
            World w = member.world();
            w.start();
            w.run_until({10'000'000'000});
            // Batches of ten records, and a marker behind each.
            CHECK(member.coordinator->committed[orders_0].value > 0);
            CHECK(member.coordinator->committed[orders_0].value % 11 ==
                  (offset == GroupSpec::CommitOffset::position ? 0 : 10));
        }
}

TEST_CASE("who works record by record is done with one after the other")
{
    for (Work const work : {Work::between_polls, Work::handed_over}) {
        CAPTURE(static_cast<int>(work));
        Member member;
        member.coordinator->markers = true;
        member.group.commit = GroupSpec::Commit::synchronous;
        member.load.work = work;
        member.load.processing = DurationSpec::constant(10_ms);
        member.load.per_record = true;
        World w = member.world();
        w.start();
        w.run_until({10'000'000'000});
        auto const done = w.all<RecordsProcessed>();
        REQUIRE(done.size() > 500);
        std::map<TopicPartition, Offset> next{{orders_0, Offset{0}}, {orders_1, Offset{0}}};
        for (std::size_t i = 0; i < done.size(); ++i) {
            RecordsProcessed const& one = done[i].second;
            CHECK(one.from == next[one.partition]);
            // The marker counts with the last record before it.
            CHECK(one.to == one.from + (one.to.value % 11 == 0 ? 2 : 1));
            next[one.partition] = one.to;
            if (i > 0)
                CHECK(done[i].first - done[i - 1].first >= 10_ms);
        }
    }
}

TEST_CASE("a call of poll() returns when it times out, also while it looks for the coordinator")
{
    Member member;
    member.load.poll_timeout = 1_s;
    member.load.processing = DurationSpec::constant(0_ms);
    member.config["max.poll.records"] = "5";
    World w = member.world();
    w.start();
    w.run_until({7'000'000'000});
    member.coordinator->next_heartbeat = Error::not_coordinator;
    member.coordinator->trouble = [](Message const& message) -> std::optional<Message> {
        if (!holds_alternative<FindCoordinatorRequest>(message))
            return std::nullopt;
        return FindCoordinatorResponse{Error::coordinator_not_available, {}, {}};
    };
    w.run_until({20'000'000'000});
    std::uint64_t const before = w.client.statistics().records;
    w.run_until({30'000'000'000});
    CHECK(w.client.statistics().records == before + 50);
    member.coordinator->trouble = {};
    w.run_until({32'000'000'000});
    CHECK(w.client.statistics().records > before + 1'000);
}

TEST_CASE("with a pattern a member looks at all topics anew before it joins")
{
    Member member;
    member.load.topics.clear();
    member.load.topic_pattern = "ord.*";
    World w = member.world();
    w.start();
    w.run_until({5'000'000'000});
    member.coordinator->topics = {"orders", "ordinary"};
    member.coordinator->next_heartbeat = Error::rebalance_in_progress;
    w.run_until({12'000'000'000});
    REQUIRE(member.coordinator->joins.size() == 2);
    CHECK(member.coordinator->joins[1].protocols[0].metadata.topics ==
          std::vector<std::string>{"orders", "ordinary"});
}

TEST_CASE("since 4.3 a partition that is taken and returned between two polls is not revoked")
{
    auto const revocations = [](KafkaVersion version) {
        Member member;
        member.switches = default_switches(version);
        member.config = {{"auto.offset.reset", "earliest"}, {"group.protocol", "consumer"}};
        member.group.commit = GroupSpec::Commit::synchronous;
        member.load.processing = DurationSpec::constant(10_s);
        std::vector<TopicPartition> target{orders_0, orders_1};
        member.coordinator->trouble = [&](Message const& message) -> std::optional<Message> {
            auto const* const heartbeat = get_if<ConsumerGroupHeartbeatRequest>(&message);
            if (heartbeat == nullptr)
                return std::nullopt;
            ConsumerGroupHeartbeatResponse response;
            response.member_id = heartbeat->member_id;
            response.member_epoch = 1;
            response.heartbeat_interval = 1_s;
            response.assignment = target;
            return Message(response);
        };
        World w = member.world();
        w.start();
        w.run_until(Instant{} + 3_s);
        target = {orders_0};
        w.run_until(Instant{} + 6_s);
        target = {orders_0, orders_1};
        w.run_until(Instant{} + 15_s);
        return w.all<PartitionsRevoked>().size();
    };
    CHECK(revocations({4, 2}) == 1);
    CHECK(revocations({4, 3}) == 0);
}

}  // namespace odradek::tests::group_member_test
