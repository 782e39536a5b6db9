// The causes of committed offsets that fall, and of members that stop.
#include <string>

#include <doctest/doctest.h>

#include "tests/model/causes/replay.h"

namespace odradek::tests::group_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

void commit_offset(Replay& run, int offset, int generation = 1, int coordinator_epoch = 0)
{
    run.see(OffsetCommitted{b1, "billing", "member", generation, orders, Offset{offset}, false,
                            Epoch{coordinator_epoch}});
}

TEST_CASE("a late commit at a new coordinator explains a lower offset until it is repaired")
{
    check_pattern("commits-in-order", {"same coordinator", "new generation", "seek", "repaired"},
                  [](Replay& run, std::string const& change) {
                      run.join_billing();
                      commit_offset(run, 5);
                      commit_offset(run, 10);
                      if (change == "seek")
                          run.see(PositionMoved{0, orders, Offset{10}, Offset{9}});
                      commit_offset(run, 9, change == "new generation" ? 2 : 1,
                                    change == "same coordinator" ? 0 : 1);
                      commit_offset(run, change == "repaired" ? 10 : 9, 3, 1);
                      run.wait();
                      CHECK(run.causes("committed-offset-monotonic", {.group = "audit"}) == "");
                      CHECK(run.causes("committed-offset-monotonic", billing, refunds) == "");
                      return run.causes("committed-offset-monotonic", billing);
                  });
}

TEST_CASE("a commit with a member ID but no epoch explains a lower offset")
{
    check_pattern("former-member-commits", {"same offset", "still a member"},
                  [](Replay& run, std::string const& change) {
                      run.join_billing();
                      commit_offset(run, 10);
                      commit_offset(run, change == "same offset" ? 10 : 9,
                                    change == "still a member" ? 1 : -1);
                      CHECK(run.causes("committed-offset-monotonic", {.group = "audit"}) == "");
                      return run.causes("committed-offset-monotonic", billing);
                  });
}

TEST_CASE("a fatal GROUP_ID_NOT_FOUND explains a group that gets no further assignment")
{
    check_pattern("missing-group-is-fatal", {"not fatal", "other error", "assigned again"},
                  [](Replay& run, std::string const& change) {
                      run.join_billing();
                      run.see(ClientError{0, "poll",
                                          change == "other error" ? "FENCED_INSTANCE_ID"
                                                                  : "GROUP_ID_NOT_FOUND",
                                          change != "not fatal"});
                      if (change == "assigned again")
                          run.join_billing();
                      run.finish();
                      return run.causes("group-owns-all", billing);
                  });
}

}  // namespace odradek::tests::group_incidents_test
