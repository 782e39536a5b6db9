// Tests the ZooKeeper ensemble invariants on synthetic observations. Each has one violating case
// and a similar valid one.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/messages/zk/zab.h"
#include "model/base/observations/zookeeper.h"
#include "tests/model/check/court.h"

namespace odradek::tests::ensemble_laws_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using zookeeper::OpCode;
using zookeeper::Transaction;
using zookeeper::TransactionRef;

namespace {

constexpr std::int64_t session = 7;

TransactionRef step(std::int64_t zxid, std::vector<zookeeper::ZnodeChange> changes = {},
                    Transaction::Kind kind = Transaction::Kind::changes)
{
    Transaction::Is is;
    is.zxid = zxid;
    is.session = session;
    is.kind = kind;
    is.multi = true;
    is.changes = std::move(changes);
    return sim::share<Transaction>(std::move(is));
}

void commit(Court& court, int server, TransactionRef const& is)
{
    court.speaker = "zk-" + std::to_string(server);
    court.see(ZnodesCommitted{sim::NodeId{static_cast<std::uint16_t>(server)}, server == 0,
                              (*is)->zxid, is});
}

std::size_t violation_count(Court const& court, std::string_view law)
{
    std::size_t found = 0;
    for (Violation const& violation : court.judges.violations())
        found += violation.name == law ? 1 : 0;
    return found;
}

}  // namespace

TEST_CASE("ensemble's laws: all servers commit the same transactions")
{
    Court court;
    TransactionRef const first = step(1);
    commit(court, 0, first);
    commit(court, 0, step(2));
    commit(court, 1, first);
    CHECK(violation_count(court, "znodes-one-order") == 0);
    commit(court, 2, step(1));
    CHECK(violation_count(court, "znodes-one-order") == 1);
}

TEST_CASE("ensemble's laws: a new leader has every committed transaction")
{
    Court court;
    TransactionRef const first = step(1);
    TransactionRef const second = step(2);
    commit(court, 0, first);
    commit(court, 0, second);
    court.see(EnsembleLeaderEstablished{sim::NodeId{1}, 2, 0, {first, second, step(3)}});
    court.see(EnsembleLeaderEstablished{sim::NodeId{1}, 2, 1, {second, step(4)}});
    CHECK(violation_count(court, "znodes-committed-kept") ==
          1);  // The previous leader committed step 3.
    Court other;
    commit(other, 0, first);
    commit(other, 0, second);
    other.see(EnsembleLeaderEstablished{sim::NodeId{1}, 2, 0, {first, second}});
    CHECK(violation_count(other, "znodes-committed-kept") == 0);
    other.see(EnsembleLeaderEstablished{sim::NodeId{1}, 3, 0, {first}});
    CHECK(violation_count(other, "znodes-committed-kept") == 1);
}

TEST_CASE("ensemble's laws: a client's session never goes back in time")
{
    Court court;
    court.see(ZnodesRead{sim::NodeId{5}, session, 4});
    court.see(ZnodesRead{sim::NodeId{5}, session, 4});
    court.see(ZnodesRead{sim::NodeId{6}, session + 1, 2});
    CHECK(violation_count(court, "znodes-never-older") == 0);
    court.see(ZnodesRead{sim::NodeId{5}, session, 3});
    CHECK(violation_count(court, "znodes-never-older") == 1);
}

TEST_CASE("ensemble's laws: ephemeral znodes go with their session")
{
    zookeeper::ZnodeChange const made{OpCode::create, "/a", {}, 1, true};
    zookeeper::ZnodeChange const gone{OpCode::remove, "/a"};
    Court court;
    commit(court, 0, step(1, {made}));
    commit(court, 0, step(2, {gone}, Transaction::Kind::close_session));
    CHECK(violation_count(court, "session-takes-ephemerals") == 0);
    commit(court, 0, step(3, {made}));
    commit(court, 0, step(4, {}, Transaction::Kind::close_session));
    CHECK(violation_count(court, "session-takes-ephemerals") == 1);
}

}  // namespace odradek::tests::ensemble_laws_test
