// The share-group checks of a simulated run, in which the leader reports every state change.
#include <cstdint>

#include <doctest/doctest.h>

#include "tests/model/check/share/share_fixture.h"

namespace odradek::tests::share_leader_view_test {

using namespace kafka;
using namespace kafka::share_fixture;
using namespace sim::literals;
using enum RecordState;

TEST_CASE("only the holder of a lock may acknowledge the records")
{
    for (ShareChange const kind :
         {ShareChange::renewed, ShareChange::accepted, ShareChange::released})
        for (bool const same_member : {true, false})
            for (bool const expired : {true, false}) {
                ObservedGroup group;
                group.acquire();
                if (expired)
                    group.leader(ShareChange::lock_expired, first_four(available));
                if (!same_member)
                    group.change.member = "another";
                group.leader(kind, first_four(acknowledged));
                CHECK(group.violations() ==
                      (same_member && !expired ? Counts{} : Counts{{"share-single-holder", 4}}));
            }
}

TEST_CASE("a group with a dead-letter topic archives no failed record directly")
{
    for (ShareChange const kind :
         {ShareChange::rejected, ShareChange::released, ShareChange::lock_expired,
          ShareChange::rolled_back, ShareChange::gap, ShareChange::aborted})
        for (RecordState const state : {archiving, archived}) {
            ObservedGroup group;
            group.change.has_dead_letter_topic = true;
            group.acquire();
            group.leader(kind, first_four(state));
            bool const valid =
                state == archiving || kind == ShareChange::gap || kind == ShareChange::aborted;
            CHECK(group.violations() ==
                  (valid ? Counts{} : Counts{{"share-dead-letter-written", 4}}));
        }
}

TEST_CASE_FIXTURE(ObservedGroup, "the start offset passes only finished or deleted records")
{
    Counts expected;
    acquire();
    SUBCASE("accepted") { leader(ShareChange::accepted, first_four(acknowledged)); }
    SUBCASE("deleted") { delete_before(4); }
    SUBCASE("locked") { expected["share-start-offset"] = 4; }
    move_start(4);
    CHECK(violations() == expected);
}

TEST_CASE("the current share coordinator never reverts a stored delivery count or state")
{
    struct Row {
        int start;
        Ranges ranges;
        bool valid;
        int coordinator_epoch{1};
    };
    for (Row const& row : {Row{0, first_four(acknowledged, 2), true},
                           {0, first_four(acknowledged, 1), false},
                           {0, first_four(available, 2), false},
                           {3, {}, false},
                           {4, {}, true},
                           {3, {}, true, 0}}) {
        ObservedGroup group;
        group.store(Stored::written, 0, first_four(acknowledged, 2));
        group.stored.coordinator_epoch = Epoch{row.coordinator_epoch};
        group.store(Stored::written, row.start, row.ranges);
        CHECK(group.violations() == (row.valid ? Counts{} : Counts{{"share-delivery-count", 1}}));
    }
}

TEST_CASE("the delivery limit does not excuse archiving records for a false reason")
{
    for (ShareChange const reason : {ShareChange::lock_expired, ShareChange::aborted,
                                     ShareChange::log_start, ShareChange::compacted}) {
        ObservedGroup group;
        group.change.delivery_limit = 1;
        group.acquire();
        group.client(Client::delivered);
        group.leader(reason, first_four(archived));
        group.finish();
        bool const valid = reason == ShareChange::lock_expired;
        CHECK(group.fates() == Counts{{valid ? "exhausted" : "skipped", 4}, {"unfinished", 6}});
        CHECK(group.violations() == (valid ? Counts{} : Counts{{"share-record-skipped", 4}}));
        CHECK(group.checks().account.exhausted_without_fault() == (valid ? 4 : 0));
    }
}

TEST_CASE_FIXTURE(ObservedGroup, "share-record-skipped is exercised once for each record")
{
    finish();
    std::uint64_t exercised = 0;
    for (auto const& invariant : verdicts.properties())
        if (invariant.name == "share-record-skipped")
            exercised = invariant.exercised;
    CHECK(exercised == 10);
}

TEST_CASE("undelivered records are lost if retention deletes them, but not if an operator does")
{
    for (bool const retention : {true, false}) {
        ObservedGroup group;
        group.delete_before(4, retention ? LogStartReason::remote_retention
                                         : LogStartReason::client_record_deletion);
        group.move_start(4);
        group.finish();
        CHECK(group.fates() == Counts{{"deleted", 4}, {"unfinished", 6}});
        REQUIRE(group.violations() == (retention ? Counts{{"share-record-skipped", 4}} : Counts{}));
        if (retention)
            CHECK(group.verdicts.violations()[0].reason == check::ViolationReason::retention);
    }
}

TEST_CASE("an acknowledgement is final for its records, and not for others that reuse the offsets")
{
    for (int const epoch : {0, 1}) {
        ObservedGroup group;
        group.acquire();
        group.consume(Ack::accept);
        group.see(BecameLeader{broker, orders_0, Epoch{epoch}});
        group.see(RecordsAppended{broker, orders_0, true,
                                  kafka::test::batch(0, 10, Offset{0}, Epoch{epoch})});
        group.leader(ShareChange::loaded);
        group.acquire();
        CHECK(group.violations() ==
              (epoch == 0 ? Counts{{"share-acknowledged-final", 4}} : Counts{}));
    }
}

TEST_CASE("a deadlock of 10 s is a stall, even if the members leave or the backlog is deleted")
{
    for (sim::Duration const blocked : {9999_ms, 10_s})
        for (bool const leaves : {false, true})
            for (bool const deleted : {false, true}) {
                ObservedGroup group;
                group.leader(ShareChange::window_full);
                if (deleted)
                    group.delete_before(10);
                if (leaves) {
                    group.now = group.now + blocked;
                    group.client(Client::closed);
                    group.leader(ShareChange::unloaded);
                }
                group.finish(blocked);
                bool const stalled = blocked == 10_s;
                CHECK(group.violations() ==
                      (stalled ? Counts{{"share-group-drains", 10}} : Counts{}));
                CHECK((group.checks().backlog == share_check::Backlog::stalled) == stalled);
            }
}

TEST_CASE_FIXTURE(ObservedGroup, "a share group is not stalled by a partition without a leader")
{
    finish(60_s, no_broker);
    CHECK(violations().empty());
    CHECK(checks().backlog == share_check::Backlog::undecided);
}

TEST_CASE("a member is still working after it renews its locks, unless the renewal fails")
{
    for (Error const error : {Error::none, Error::invalid_record_state}) {
        ObservedGroup group;
        group.client(Client::delivered);
        group.client(Client::acknowledged, Ack::renew);
        group.client(Client::completed, Ack::renew, error);
        group.finish(60_s);
        CHECK(group.violations() ==
              (error == Error::none ? Counts{} : Counts{{"share-group-drains", 10}}));
    }
}

TEST_CASE_FIXTURE(ObservedGroup,
                  "records before the start offset stay excluded after the state is deleted")
{
    see(ShareGroupEvent{
        .kind = ShareGroupEvent::Kind::resetting, .group = "g", .partitions = {orders_0}});
    store(Stored::initialized, 4);
    store(Stored::deleted, -1);
    Counts expected{{"before-start", 4}, {"unfinished", 6}};
    SUBCASE("without a new state") {}
    SUBCASE("unless a new state includes them")
    {
        store(Stored::initialized, 1);
        expected = {{"before-start", 1}, {"unfinished", 9}};
    }
    SUBCASE("unless an election truncates them")
    {
        see(BecameLeader{broker, orders_0, Epoch{1}, {}, Offset{0}});
        expected = {{"unfinished", 10}};
    }
    SUBCASE("unless they are deleted")
    {
        delete_before(3);
        expected = {{"deleted", 3}, {"before-start", 1}, {"unfinished", 6}};
    }
    finish();
    CHECK(fates() == expected);
}

TEST_CASE_FIXTURE(ObservedGroup, "the leader alone determines the outcomes for external consumers")
{
    share_check::LogHistory history;
    history.on_append(*log.batches.back());
    SharePartitionKey const key{"g", orders_0};
    check::OffsetRanges const removed;
    ShareGroupConfig const config{};
    share_check::Account account;
    auto const report = [&](ShareChange kind, Ranges const& ranges) {
        change.change = kind;
        change.ranges = ranges;
        account.on_leader({{key, {{now}}, names, verdicts}, history, removed, config}, change,
                          true);
    };
    // The state of an earlier run.
    report(ShareChange::loaded, {{Offset{4}, Offset{4}, acknowledged, 1},
                                 {Offset{5}, Offset{6}, archived, 1},
                                 {Offset{7}, Offset{9}, available, 1}});
    report(ShareChange::acquired, first_four(acquired));
    report(ShareChange::released, first_four(available));
    report(ShareChange::acquired, first_four(acquired, 2));
    report(ShareChange::accepted, first_four(acknowledged, 2));
    CHECK(account.count(share_check::Fate::accepted) == 5);
    CHECK(account.count(share_check::Fate::rejected) == 2);
    CHECK(violations().empty());
    report(ShareChange::acquired, first_four(acquired, 3));
    CHECK(violations() == Counts{{"share-acknowledged-final", 4}});
}

TEST_CASE_FIXTURE(ObservedGroup,
                  "a group without members is not stalled by an idle member of another one")
{
    change.group = "empty";
    leader(ShareChange::loaded);
    finish(60_s);
    REQUIRE(verdicts.violations().size() == 1);
    CHECK(verdicts.violations()[0].subject.group == "g");
    CHECK(checker.partitions().at({"empty", orders_0}).backlog == share_check::Backlog::no_member);
}

}  // namespace odradek::tests::share_leader_view_test
