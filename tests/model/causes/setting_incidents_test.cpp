// The client and retention settings that explain skipped records and failed clients.
#include <string>
#include <utility>

#include <doctest/doctest.h>

#include "tests/model/causes/replay.h"

namespace odradek::tests::setting_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

void reset_to(Replay& run, int offset,
              words::ResetReason reason = words::ResetReason::nothing_committed)
{
    run.see(OffsetReset{0, orders, Offset{offset}, reason});
}

TEST_CASE_FIXTURE(Replay, "a reset is blamed on retention only if retention removed all it skips")
{
    see(SegmentDeleted{.partition = orders, .to = Offset{10}});
    for (auto const& [offset, cause] :
         {std::pair{10, "retention-too-short"}, {11, "offset-reset"}, {0, ""}}) {
        reset_to(*this, offset);
        CHECK(causes("reset-skips-nothing") == std::string{cause});
    }
    raise_log_start(b1, 20);
    reset_to(*this, 20);
    CHECK(causes("reset-skips-nothing") == "offset-reset");
}

TEST_CASE("a reset explains the inputs that a pipeline never processes")
{
    check_pattern(
        "offset-reset", {"seek", "other input", "already removed"},
        [](Replay& run, std::string const& change) {
            run.join_billing();
            run.see(RecordsTransformed{0, "billing", change == "other input" ? refunds : orders});
            run.raise_log_start(b1, change == "already removed" ? 10 : 9);
            reset_to(run, 10,
                     change == "seek" ? words::ResetReason::seeks_there
                                      : words::ResetReason::out_of_range);
            run.wait();
            CHECK(run.causes("lost-processing", {.group = "audit", .offset = Offset{9}}) == "");
            CHECK(run.causes("lost-processing", billing_at(10)) == "");
            return run.causes("lost-processing", billing_at(9));
        });
}

TEST_CASE("a reset explains committed input only if the pipeline has read it again")
{
    check_pattern("offset-reset", {"no rewind"}, [](Replay& run, std::string const& change) {
        run.join_billing();
        run.see(RecordsTransformed{0, "billing", orders, Offset{0}, Offset{8}});
        run.see(OffsetCommitted{.group = "billing", .partition = orders, .offset = Offset{5}});
        if (change != "no rewind")
            run.see(RecordsTransformed{0, "billing", orders, Offset{4}, Offset{8}});
        reset_to(run, 10);
        CHECK(run.causes("lost-processing", billing_at(3)) == "");
        CHECK(run.causes("lost-processing", billing_at(5)) == "offset-reset");
        return run.causes("lost-processing", billing_at(4));
    });
}

TEST_CASE("a setting that lost the group's own offsets is blamed instead of the reset")
{
    // The Java hashes of "a" and "b" are 97 and 98, so "b" is in partition 0 of 2.
    for (std::string const group : {"a", "b"}) {
        Replay run;
        run.see(TopicCreated{offsets_log.topic, "__consumer_offsets", 2});
        run.state = {.partition = offsets_log, .replicas = {b1}};
        run.commit_ten({b1});
        run.restart(b1, 0);
        run.lead(b1, 1, 0);
        run.see(PartitionsAssigned{0, group});
        run.see(RecordsTransformed{0, group, orders});
        reset_to(run, 10);
        run.finish();
        std::string const cause = group == "b" ? "offsets-replication-factor-1" : "offset-reset";
        CHECK(run.causes("lost-processing", {.group = group, .offset = Offset{9}}) == cause);
        CHECK(run.causes_of({.name = "lost-processing",
                             .partition = orders,
                             .time = run.now,
                             .subject = {.group = group},
                             .reason = check::ViolationReason::commit_lost}) == cause);
    }
}

TEST_CASE_FIXTURE(Replay, "the checker's reason for a skipped record selects the setting")
{
    using Reason = check::ViolationReason;
    finish();
    for (auto const& [reason, cause] : {
             std::pair{Reason::retention, "retention-too-short"},
             {Reason::offset_reset, "offset-reset"},
             {Reason::commit_lost, "offset-reset"},
             {Reason::commit_expired, "offsets-retention-too-short"},
             {Reason::at_most_once, "commit-before-processing"},
             {Reason::unspecified, ""},
         })
        CHECK(causes_of({.name = "lost-processing", .reason = reason}) == std::string{cause});
}

TEST_CASE("a member that fails without a valid offset explains its unowned partitions")
{
    check_pattern("offset-reset-none", {"not fatal", "no member"},
                  [](Replay& run, std::string const& change) {
                      run.join_billing();
                      run.see(ClientError{change == "no member" ? 1U : 0U, "poll",
                                          "NoOffsetForPartitionException", change != "not fatal"});
                      return run.causes("group-owns-all", billing);
                  });
}

TEST_CASE("a transactional ID explains a fencing only if two clients share it")
{
    check_pattern(
        "shared-transactional-id", {"same client", "other ID", "later"},
        [](Replay& run, std::string const& change) {
            run.see(TransactionalProducerReady{0, "tx", producer});
            run.see(TransactionalProducerReady{change == "same client" ? 0U : 1U, "tx", producer});
            run.see(EndRefused{.transactional_id = change == "other ID" ? "other" : "tx"});
            run.wait(change == "later" ? 1 : 0);
            run.finish();
            return run.causes("fenced-for-a-reason");
        });
}

}  // namespace odradek::tests::setting_incidents_test
