// What an idempotent producer has in a partition, by the log that its leader has in the end: in one
// epoch each batch follows on the one before it, and a new epoch begins at 0 (KIP-98, KIP-360).
#pragma once

#include <set>

#include "model/check/replication/ledger.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class SequenceLaws {
public:
    void see(Fact const& fact);
    void finish(ClusterEnd const& end, Ledger& ledger, Names const& names,
                Verdicts& verdicts) const;

private:
    std::set<TopicPartition> compacted_;  // Batches are missing on purpose.
};

}  // namespace odradek::kafka::check
