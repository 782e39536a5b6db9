// The causes of deleted records that return, and of retries that are not recognized.
#include <string>

#include <doctest/doctest.h>

#include "tests/model/causes/replay.h"

namespace odradek::tests::deletion_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

TEST_CASE("a fenced replica that missed a deletion explains returning records once it leads")
{
    for (bool const leads_first : {false, true})
        check_pattern("fenced-replica-misses-deletion", {"not fenced", "deleted", "empty log"},
                      [&](Replay& run, std::string const& change) {
                          run.commit_ten();
                          run.see(BrokerFenced{change == "not fenced" ? b3 : b2});
                          if (!leads_first)
                              run.see(RecordsDeleted{0, orders, Offset{5}});
                          CHECK(run.causes("deleted-stays-deleted") == "");
                          run.raise_log_start(b2, change == "deleted" ? 5 : 4);
                          run.lead(b2, 1, 10, change == "empty log" ? 10 : 4);
                          if (leads_first)
                              run.see(RecordsDeleted{0, orders, Offset{5}});
                          return run.causes("deleted-stays-deleted");
                      });
}

TEST_CASE("a rebuilt producer state explains the duplicate of a deleted batch")
{
    check_pattern("deleted-batch-written-again",
                  {"partly deleted", "no restart", "new batch", "new epoch"},
                  [](Replay& run, std::string const& change) {
                      int const log_start = change == "partly deleted" ? 9 : 10;
                      run.commit_ten();
                      run.raise_log_start(b1, log_start);
                      if (change != "no restart")
                          run.restart(b1, 10, log_start);
                      RecordBatch retry = records(10, 20);
                      retry.first_number = change == "new batch" ? 10 : 0;
                      retry.producer_epoch = change == "new epoch" ? 1 : 0;
                      run.append({b1}, retry);
                      CHECK(run.causes("duplicate", {.client = 1}) == "");
                      return run.causes("duplicate", {.client = 0});
                  });
}

TEST_CASE("an undone deletion of a whole log explains its truncation, and the reuse of offsets")
{
    for (bool const leads : {false, true})
        check_pattern("log-start-written-at-once", {"partly deleted", "checkpointed", "caught up"},
                      [&](Replay& run, std::string const& change) {
                          run.commit_ten();
                          run.raise_log_start(b2, change == "partly deleted" ? 9 : 10);
                          run.restart(b2, 10, change == "checkpointed" ? 10 : 0);
                          if (change == "caught up") {
                              run.truncate(b2, 10, 0);
                              run.truncate(b2, 0, 10);
                          }
                          run.truncate(b2, 10, 4);
                          if (!leads)
                              return run.causes("isr-has-committed");
                          CHECK(run.causes("uncommitted-read") == "");
                          run.lead(b2, 1, 4);
                          for (int const other : {3, 10})
                              CHECK(run.causes("lost-write", {.offset = Offset{other}}) == "");
                          CHECK(run.causes("lost-write", {.offset = Offset{9}}) ==
                                run.causes("uncommitted-read"));
                          return run.causes("uncommitted-read");
                      });
}

TEST_CASE("an undone deletion explains no record beyond the deleted ones")
{
    check_pattern("log-start-written-at-once", {"committed more", "longer loss"},
                  [](Replay& run, std::string const& change) {
                      run.commit_ten();
                      run.raise_log_start(b2, 10);
                      run.restart(b2, 10, 0);
                      run.truncate(b2, 10, 4);
                      if (change == "committed more")
                          run.commit(b1, 0, 11);
                      run.lead(b2, 1, 4);
                      CHECK(run.causes("duplicate") == "");
                      check::Violation loss{.name = "lost-write", .partition = orders};
                      loss.subject.offset = Offset{8};
                      loss.count = change == "longer loss" ? 3 : 2;
                      return run.causes_of(loss);
                  });
}

TEST_CASE("an expired batch explains a duplicate in the next producer epoch")
{
    check_pattern("expired-batch-bumps-epoch", {"same epoch", "rejected", "expired earlier"},
                  [](Replay& run, std::string const& change) {
                      RecordsFailed const failure{
                          0, orders, {}, Error::request_timed_out, change == "rejected"};
                      run.see(failure);
                      run.commit_ten();
                      if (change != "expired earlier")
                          run.see(failure);
                      RecordBatch retry = records(10, 20);
                      retry.first_number = 0;
                      retry.producer_epoch = change == "same epoch" ? 0 : 1;
                      run.append({b1}, retry);
                      return run.causes("duplicate", {.client = 0});
                  });
}

TEST_CASE_FIXTURE(Replay, "a restart is a hit only if it lowers the log start offset")
{
    HitCollector hits;
    raise_log_start(b1, 5);
    restart(b1, 10, 5);
    CHECK(hits.take().empty());
    restart(b1, 10, 4);
    CHECK(hits.take().at(0).bug == "log-start-written-at-once");
}

}  // namespace odradek::tests::deletion_incidents_test
