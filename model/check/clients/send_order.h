// Checks nonmonotonic-send (jepsen.tests.kafka): a client's batches appear in a partition in send
// order. Only the final log is checked, so batches that an election discarded are ignored. Of a
// duplicated batch, only the acknowledged copy counts.
#pragma once

#include <cstddef>
#include <vector>

#include "model/check/history.h"
#include "model/check/replication/ledger.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class SendOrder {
public:
    // Adds the acknowledged copy of a batch, which is at index `index` in the leader's log.
    // Pass one log at a time, in offset order. The logs must outlive this object.
    void see(ReplicaEnd const& leader, std::size_t index, RecordBatch const& batch, Moment sent,
             Verdicts& verdicts);
    void finish(Moment now, Names const& names, Verdicts& verdicts) const;

private:
    struct Sent {
        BatchIdentity identity;
        std::size_t index{0};
        Moment at;
    };
    struct Overtaken {
        ReplicaEnd const* leader{nullptr};
        Sent earlier;
        Sent later;  // Sent later, but has the lower offset.
    };

    ReplicaEnd const* leader_{nullptr};
    std::vector<Sent> latest_;  // By client, in the current log.
    std::vector<Overtaken> overtaken_;
};

}  // namespace odradek::kafka::check
