// nonmonotonic-send (jepsen.tests.kafka): the batches of one client lie in a partition in the order
// in which it has sent them. In the log as it is in the end, so that what an election has lost
// counts for nothing; nor does a batch that is there twice, which is another law's.
#pragma once

#include <cstddef>
#include <vector>

#include "model/check/history.h"
#include "model/check/replication/ledger.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class SendOrder {
public:
    // `batch` is at that place of the leader's batches, was acknowledged, and first seen there.
    // One log after the other, each in its order; they outlive this.
    void see(ReplicaEnd const& leader, std::size_t place, RecordBatch const& batch, Moment sent,
             Verdicts& verdicts);
    void finish(Moment now, Names const& names, Verdicts& verdicts) const;

private:
    struct Sent {
        BatchIdentity identity;
        std::size_t place{0};
        Moment at;
    };
    struct Overtaken {
        ReplicaEnd const* leader{nullptr};
        Sent earlier;
        Sent later;  // It lies before the other.
    };

    ReplicaEnd const* leader_{nullptr};
    std::vector<Sent> latest_;  // Of each client, in that log.
    std::vector<Overtaken> overtaken_;
};

}  // namespace odradek::kafka::check
