// Tests the rollback, expiration and deletion of offsets, and their comparison with the log.
#include <doctest/doctest.h>

#include <string>
#include <utility>

#include "model/base/messages/groups/describe_groups.h"
#include "tests/model/kafka/coordinator/consumer_group_bench.h"

namespace odradek::tests::group_offsets_test {

using namespace odradek::kafka;
using namespace odradek::sim::literals;
using test::orders;

struct Offsets : test::ConsumerGroupBench {
    GroupShard const& shard() const { return coordinator.shards().entries().front().shard; }
    void commit_in_transaction()
    {
        TxnOffsetCommitRequest request{"t", "g", ProducerId{5}, 0};
        request.partitions = {{{orders, 0}, Offset{7}, Epoch{1}, ""}};
        ask(request);
        replicate();
        REQUIRE(fetched().error == Error::unstable_offset_commit);
    }
    Offset offset_after_marker()
    {
        replicate();
        coordinator.on_marker(at(), 0, ProducerId{5}, true);
        return fetched().offset;
    }
    void run_expiration_after(Duration time)
    {
        config.offsets_retention = 10_s;
        pass(time);
        coordinator.on_timer(at(), timer(TimerKind::offset_expiration));
        carry_out();
        replicate();
    }
};

TEST_CASE_FIXTURE(Offsets, "a rejected append does not roll back an earlier unreplicated commit")
{
    config.group_append_linger = {};
    commit("", no_generation, 7);
    refuses = Error::not_enough_replicas;
    commit("", no_generation, 8);
    auto const* const kept = shard().offsets.find("g", {"orders", 0});
    REQUIRE(kept != nullptr);
    CHECK(kept->is.offset == Offset{7});
}

TEST_CASE_FIXTURE(Offsets, "an offset of a KIP-848 group expires only without a subscriber")
{
    commit("a", join("a").member_epoch, 7);
    SUBCASE("subscribed beyond the retention")
    {
        run_expiration_after(20_s);
        beat("a", leave_group_epoch);
    }
    SUBCASE("unsubscribed within the retention")
    {
        beat("a", leave_group_epoch);
        run_expiration_after(9_s);
    }
    CHECK(fetched().offset == Offset{7});
    run_expiration_after(1_s);
    CHECK(fetched().offset == no_offset);
    CHECK(find() == nullptr);
}

TEST_CASE_FIXTURE(Offsets, "an empty group does not expire while a transaction has offsets in it")
{
    commit_in_transaction();
    run_expiration_after(20_s);
    CHECK(shard().groups.contains("g"));
    coordinator.on_marker(at(), 0, ProducerId{5}, false);
    run_expiration_after(1_s);
    CHECK_FALSE(shard().groups.contains("g"));
}

TEST_CASE_FIXTURE(Offsets, "a KIP-848 group accepts transactional offsets without a member ID")
{
    join("a");
    commit_in_transaction();
    CHECK(offset_after_marker() == Offset{7});
}

TEST_CASE_FIXTURE(Offsets, "deleting a group deletes the offsets of its open transactions")
{
    commit_in_transaction();
    ask(DeleteGroupsRequest{"g"});
    CHECK(offset_after_marker() == no_offset);
}

TEST_CASE("deleting a topic deletes its offsets in open transactions")
{
    for (auto const& [topic, offset] : {std::pair{"other", Offset{7}}, {"orders", no_offset}}) {
        Offsets bench;
        bench.commit_in_transaction();
        bench.coordinator.on_topic_deleted(bench.at(), topic);
        bench.carry_out();
        CHECK(bench.offset_after_marker() == offset);
    }
}

TEST_CASE_FIXTURE(Offsets, "a classic group that differs from its log is reported")
{
    commit(GroupBench::two_stable().first, 1, 7);
    replicate();
    GroupShard memory = shard();
    CHECK(memory.difference(log) == "");
    SUBCASE("missing offset") { memory.offsets.forget("g", {"orders", 0}); }
    SUBCASE("other offset")
    {
        memory.offsets.apply("g", {"orders", 0}, {Offset{8}}, 9, no_producer);
    }
    SUBCASE("additional offset")
    {
        memory.offsets.apply("g", {"orders", 1}, {Offset{8}}, 9, no_producer);
    }
    SUBCASE("unwritten offset") { log.pop_back(); }
    SUBCASE("unwritten generation") { log.erase(log.end() - 2); }
    SUBCASE("missing group") { memory.groups.clear(); }
    CHECK(memory.difference(log).starts_with("group g"));
}

TEST_CASE_FIXTURE(Offsets, "a KIP-848 group that differs from its log is reported")
{
    two_stable();
    GroupShard memory = shard();
    CHECK(memory.difference(log) == "");
    ConsumerGroup& changed = memory.consumer_groups.at("g");
    SUBCASE("group epoch") { changed.set_epoch(3); }
    SUBCASE("assignment epoch") { changed.set_assignment_epoch(1); }
    SUBCASE("other subscription") { changed.set_subscription("a", {}); }
    SUBCASE("missing target") { changed.forget_target("a"); }
    SUBCASE("missing topic") { changed.set_topics({}); }
    SUBCASE("unwritten regex") { changed.set_regex("o.*", {}); }
    SUBCASE("unwritten group") { log.clear(); }
    SUBCASE("missing group") { memory.consumer_groups.clear(); }
    CHECK(memory.difference(log).starts_with("group g"));
}

}  // namespace odradek::tests::group_offsets_test
