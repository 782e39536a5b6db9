// The causes of groups that cannot rebalance.
#include <string>
#include <tuple>

#include <doctest/doctest.h>

#include "tests/model/causes/replay.h"

namespace odradek::tests::client_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

TEST_CASE("retried commits for a deleted topic are a bug only in the classic auto-commit")
{
    for (auto const& [protocol, commit, cause] : {
             std::tuple{"classic", GroupSpec::Commit::automatic,
                        "auto-commit-retries-deleted-topic"},
             {"consumer", GroupSpec::Commit::automatic, "member-blocked-on-deleted-topic"},
             {"classic", GroupSpec::Commit::synchronous, "member-blocked-on-deleted-topic"},
         }) {
        ReaderWorkload reader;
        reader.config["group.protocol"] = protocol;
        reader.group = GroupSpec{.group = "billing", .commit = commit};
        check_pattern(cause, {"not deleted", "retries ended"},
                      [&](Replay& run, std::string const& change) {
                          run.scenario.workloads.emplace_back().is = reader;
                          run.join_billing();
                          if (change != "not deleted")
                              run.see(TopicDeleted{orders.topic});
                          run.hit("auto-commit-retries-deleted-topic");
                          run.wait(change == "retries ended" ? 5000 : 4999);
                          run.finish();
                          CHECK(run.causes("group-rebalance-ends", {.group = "audit"}) == "");
                          return run.causes("group-rebalance-ends", billing);
                      });
    }
}

TEST_CASE("a pipeline that still writes to a deleted topic explains a stuck rebalance")
{
    check_pattern("member-blocked-on-deleted-topic",
                  {"other topic", "committed", "transaction ended"},
                  [](Replay& run, std::string const& change) {
                      TransformWorkload pipeline;
                      pipeline.group = "billing";
                      pipeline.to = {"refunds"};
                      run.scenario.workloads.emplace_back().is = pipeline;
                      run.join_billing();
                      run.see(RecordsTransformed{0, "billing", orders});
                      run.see(TopicDeleted{change == "other topic" ? orders.topic : refunds.topic});
                      if (change == "committed")
                          run.see(OffsetsAcknowledged{0, "billing"});
                      if (change == "transaction ended")
                          run.see(TransactionEnded{});
                      run.finish();
                      return run.causes("group-rebalance-ends", billing);
                  });
}

}  // namespace odradek::tests::client_incidents_test
