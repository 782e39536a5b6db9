// What a leader that was elected uncleanly does with transactions that are open in its log. Markers
// that ended them may have been lost with the leader before, and no coordinator writes them again.
// Source: KAFKA-7408, a proposal.
#include <algorithm>
#include <map>
#include <optional>

#include "model/base/record_bytes/control_record.h"
#include "model/base/words/leader.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

// Markers that end again what the cut has opened.
std::vector<BatchRef> Partition::cut_to_stable(ReplicaContext const& at)
{
    std::optional<Offset> first;
    for (ProducerEntry const& known : log_.producers().producers())
        if (known.in_transaction())
            first = std::min(first.value_or(known.txn_first_offset), known.txn_first_offset);
    if (!first)
        return {};
    std::map<ProducerId, BatchRef> markers;
    log_.for_each_batch([&](BatchRef const& batch) {
        if (batch->base_offset >= *first && end_marker_of(*batch) != nullptr)
            markers.insert_or_assign(batch->producer_id, batch);
    });
    truncate(at, *first, false, words::Truncates::Why::transaction_undecided);
    std::vector<BatchRef> lost;
    for (auto const& [producer, marker] : markers)
        if (ProducerEntry const* const known = log_.producers().find(producer);
            known != nullptr && known->in_transaction())
            lost.push_back(marker);
    return lost;
}

void Partition::end_again(ReplicaContext const& at, std::vector<BatchRef> const& markers)
{
    for (BatchRef const& marker : markers) {
        at.out.note(
            words::TransactionEndedAgain{.partition = name(), .producer = marker->producer_id});
        append(at, *marker, 1, {.kind = AppendOrigin::Kind::coordinator});
    }
}

}  // namespace odradek::kafka
