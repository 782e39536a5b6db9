// What became of the transactional batches in a log, as a read_committed consumer is told of it.
#pragma once

#include <cstdint>
#include <vector>

#include "model/check/history.h"
#include "sim/containers/long_list.h"
#include "sim/trace/describe.h"

namespace odradek::kafka::check {

enum class Fate : std::uint8_t { missing, open, aborted, committed };

struct FatedBatch {
    BatchRef batch;
    Fate fate{};
};
DESCRIBE(FatedBatch, batch, fate)

// Of each batch with data in that replica's log, in its order. What is of no transaction is
// committed below the high watermark, and open above.
sim::LongList<FatedBatch> fates_of(ReplicaEnd const& replica);

// The same by place among its batches, of which none is kept; missing: it has no data.
std::vector<Fate> fates_by_place(ReplicaEnd const& replica);
// What ends that batch's transaction in that log; null: nothing does.
RecordBatch const* marker_behind(RecordBatch const& batch, ReplicaEnd const& replica);

}  // namespace odradek::kafka::check
