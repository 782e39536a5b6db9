// The causes of a divergent tail that a follower keeps.
#include <string>

#include <doctest/doctest.h>

#include "tests/model/causes/replay.h"

namespace odradek::tests::divergence_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

// Broker 1 has the offsets 10 and 11 of epoch 0, which broker 2 reuses in epoch 1.
void diverge(Replay& run, int committed = 11)
{
    run.commit_ten();
    run.append({b1}, records(10, 12));
    run.elect(b2, 1, {b2, b3});
    run.lead(b2, 1, 10);
    run.append({b2}, records(10, 12, 1));
    run.commit(b2, 1, committed);
}

TEST_CASE("compaction explains divergence only if it passed the start of the new epoch")
{
    check_pattern(
        "compaction-hides-divergence", {"start kept", "uncommitted", "truncated", "tail lost"},
        [](Replay& run, std::string const& change) {
            diverge(run, change == "uncommitted" ? 10 : 11);
            run.see(LogCompacted{b2, orders, Offset{0}, Offset{change == "start kept" ? 10 : 11}});
            run.see(
                BecameFollower{b1, orders, b2, Epoch{1}, Offset{change == "tail lost" ? 10 : 12}});
            if (change == "truncated")
                run.truncate(b1, 12, 10);
            run.append({b1}, records(12, 13, 1));
            return run.causes("committed-prefix-agree");
        });
}

TEST_CASE_FIXTURE(Replay, "a divergent follower explains an incomplete ISR only when it joins")
{
    diverge(*this);
    see(LogCompacted{b2, orders, Offset{0}, Offset{11}});
    elect(b2, 1, {b2});
    CHECK(causes("isr-has-committed") == "");
    elect(b2, 1, {b1, b2});
    CHECK(causes("isr-has-committed") == "compaction-hides-divergence");
    wait();
    CHECK(causes("isr-has-committed") == "");
    CHECK(causes("committed-prefix-agree") == "compaction-hides-divergence");
}

TEST_CASE("deleted divergent records explain a missed marker, but not different logs")
{
    check_pattern("deletion-hides-divergence", {"start kept", "follower starts anew"},
                  [](Replay& run, std::string const& change) {
                      diverge(run);
                      run.raise_log_start(b2, change == "start kept" ? 10 : 11);
                      if (change == "follower starts anew")
                          run.truncate(b1, 12, 13);
                      run.append({b1}, records(13, 14, 1));
                      CHECK(run.causes("committed-prefix-agree") == "");
                      return run.causes("hanging-transaction");
                  });
}

TEST_CASE("a crash that undoes the deletion of divergent records explains different logs")
{
    check_pattern("log-start-written-at-once", {"deletion kept"},
                  [](Replay& run, std::string const& change) {
                      diverge(run);
                      run.raise_log_start(b2, 11);
                      run.lead(b2, 2, 12, change == "deletion kept" ? 11 : 0);
                      run.append({b1}, records(12, 13, 2));
                      return run.causes("committed-prefix-agree");
                  });
}

}  // namespace odradek::tests::divergence_incidents_test
