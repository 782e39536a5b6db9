// Checks the internal invariants of a ZooKeeper ensemble after every observation.
// Source: the guarantees that ZooKeeper's Programmer's Guide gives (sequential consistency,
// atomicity, single system image, reliability), and Zab's (Junqueira, Reed, Serafini: integrity,
// total order, agreement).
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/base/messages/zk/zab.h"
#include "model/base/observations/zookeeper.h"
#include "model/check/history.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class EnsembleLaws {
public:
    void see(Fact const& fact, Verdicts& verdicts);

private:
    using TransactionRef = zookeeper::TransactionRef;

    void on_committed(Fact const& fact, ZnodesCommitted const& committed, Verdicts& verdicts);
    void on_leader(Fact const& fact, EnsembleLeaderEstablished const& leader, Verdicts& verdicts);
    void on_read(Fact const& fact, ZnodesRead const& read, Verdicts& verdicts);
    void record_commit(Fact const& fact, TransactionRef const& transaction, Verdicts& verdicts);
    std::size_t index_after_zxid(std::int64_t zxid) const;

    std::vector<TransactionRef> committed_;  // In zxid order.
    // By session: its ephemeral znodes, and the last zxid that its client has seen.
    std::map<std::int64_t, std::set<std::string>> ephemerals_;
    std::map<std::int64_t, std::int64_t> last_seen_zxids_;
};

}  // namespace odradek::kafka::check
