#include "model/check/transactions/fates.h"

#include <map>
#include <utility>
#include <vector>

#include "model/base/record_bytes/control_record.h"

namespace odradek::kafka::check {

std::vector<Fate> fates_by_place(ReplicaEnd const& replica)
{
    std::vector<Fate> fates;
    fates.reserve(replica.batches.size());
    std::map<ProducerId, std::vector<std::size_t>> pending;
    for (BatchRef const& batch : replica.batches.one_by_one()) {
        bool const replicated = batch->end_offset() <= replica.high_watermark;
        if (!batch->control) {
            if (batch->transactional)
                pending[batch->producer_id].push_back(fates.size());
            fates.push_back(replicated && !batch->transactional ? Fate::committed : Fate::open);
            continue;
        }
        fates.push_back(Fate::missing);
        EndTransactionMarker const* const marker = end_marker_of(*batch);
        if (marker == nullptr || !replicated)
            continue;
        for (std::size_t const ended : std::exchange(pending[batch->producer_id], {}))
            fates[ended] = marker->committed() ? Fate::committed : Fate::aborted;
    }
    return fates;
}

sim::LongList<FatedBatch> fates_of(ReplicaEnd const& replica)
{
    std::vector<Fate> const by_place = fates_by_place(replica);
    auto batches = replica.batches.one_by_one();
    sim::LongList<FatedBatch> fates;
    for (std::size_t place = 0; place < batches.size(); ++place)
        if (by_place[place] != Fate::missing)
            fates.push_back({batches[place], by_place[place]});
    return fates;
}

RecordBatch const* marker_behind(RecordBatch const& batch, ReplicaEnd const& replica)
{
    for (BatchRef const& marker : replica.batches)
        if (marker->base_offset > batch.base_offset && marker->producer_id == batch.producer_id &&
            end_marker_of(*marker) != nullptr && marker->end_offset() <= replica.high_watermark)
            return marker.get();
    return nullptr;
}

}  // namespace odradek::kafka::check
