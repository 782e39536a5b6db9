// The failures that a replaced transaction coordinator explains.
#include <string>

#include <doctest/doctest.h>

#include "tests/model/causes/replay.h"

namespace odradek::tests::stale_coordinator_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

// The current coordinator has epoch 2.
void enter(Replay& run, TransactionState state)
{
    run.see(TransactionStateChanged{.coordinator_epoch = 2, .transactional_id = "tx", .to = state});
}

void reject(Replay& run, Error error, int coordinator_epoch)
{
    run.hit("stale-coordinator-rejects-commit",
            {.transactional_id = "tx", .epoch = Epoch{coordinator_epoch}, .error = error});
}

TEST_CASE("a replaced coordinator explains a fencing that only it reported")
{
    check_pattern("stale-coordinator-rejects-commit",
                  {"successor agrees", "next transaction", "other error", "later"},
                  [](Replay& run, std::string const& change) {
                      run.see(TransactionBegan{0, 0, "tx"});
                      enter(run, TransactionState::ongoing);
                      reject(run, Error::producer_fenced, 1);
                      if (change == "successor agrees")
                          reject(run, Error::producer_fenced, 2);
                      if (change == "next transaction")
                          run.see(TransactionBegan{0, 1, "tx"});
                      run.see(TransactionEnded{.error = change == "other error"
                                                            ? Error::invalid_producer_id_mapping
                                                            : Error::producer_fenced});
                      run.wait(change == "later" ? 1 : 0);
                      return run.causes("fenced-for-a-reason");
                  });
}

TEST_CASE("a rejected commit explains an aborted read only if that transaction commits")
{
    check_pattern("stale-coordinator-rejects-commit", {"aborted first", "other client"},
                  [](Replay& run, std::string const& change) {
                      run.see(TransactionBegan{0, 0, "tx"});
                      enter(run, TransactionState::ongoing);
                      reject(run, Error::invalid_txn_state, 1);
                      run.see(TransactionEnded{.error = Error::invalid_txn_state});
                      CHECK(run.causes("G1a", {.client = 0}) == "");
                      if (change == "aborted first")
                          enter(run, TransactionState::complete_abort);
                      enter(run, TransactionState::complete_commit);
                      return run.causes("G1a", {.client = change == "other client" ? 1 : 0});
                  });
}

}  // namespace odradek::tests::stale_coordinator_test
