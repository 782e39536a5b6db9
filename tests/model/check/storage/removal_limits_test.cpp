// Tests the limits of record deletion and compaction.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "tests/model/check/court.h"

namespace odradek::tests::removal_limits_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;

TEST_CASE("only the share coordinator may delete records unasked, up to the high watermark")
{
    for (std::string const topic : {"__share_group_state", "invoices"})
        for (std::int64_t const start : {5, 6}) {
            Court court;
            court.names.add_topic(TopicId{4}, topic);
            court.see(LogStartRaised{BrokerId{1},
                                     {TopicId{4}, 0},
                                     Epoch{0},
                                     LogStartReason::client_record_deletion,
                                     Offset{0},
                                     Offset{start},
                                     Offset{5}});
            CHECK(court.said() == (topic != "invoices" && start == 5 ? "" : "log-start-asked 1"));
        }
}

TEST_CASE("compaction must neither restore a record nor remove a group's latest commit")
{
    CoordinatorRecord const commit = offset_record("g", "orders", 0, {Offset{1}, Epoch{0}, "", {}});
    BatchRef const both =
        make_coordinator_batch({commit, commit}, {})->stamped(Offset{0}, Epoch{0});
    struct Row {
        BatchRef before;
        BatchRef after;
        std::string problem;
    };
    for (Row const& row :
         {Row{both, both->without({0}), ""}, Row{both, both->without({1}), "the record for g"},
          Row{both->without({1}), both, "did not contain before"}}) {
        Court court;
        court.appended(2, row.before);
        court.cleaned(2, {row.after});
        CHECK(court.said() == (row.problem.empty() ? "" : "compaction-keeps-latest 1"));
        CHECK(has(court.first(), row.problem));
    }
}

}  // namespace odradek::tests::removal_limits_test
