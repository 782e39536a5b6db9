#include "model/kafka/log/cleaned_transactions.h"

#include <algorithm>
#include <utility>

#include "model/base/record_bytes/control_record.h"

namespace odradek::kafka {

void CleanedTransactions::expect_aborted(std::vector<AbortedTxn> const& transactions)
{
    ahead_.insert(ahead_.end(), transactions.begin(), transactions.end());
    std::stable_sort(ahead_.begin(), ahead_.end(), [](AbortedTxn const& a, AbortedTxn const& b) {
        return a.first_offset < b.first_offset;
    });
}

void CleanedTransactions::begin_aborted(Offset up_to)
{
    auto const end = std::find_if(ahead_.begin(), ahead_.end(), [up_to](AbortedTxn const& one) {
        return one.first_offset > up_to;
    });
    for (auto at = ahead_.begin(); at != end; ++at)
        aborted_.try_emplace(at->producer_id, Aborted{*at});
    ahead_.erase(ahead_.begin(), end);
}

bool CleanedTransactions::on_batch(RecordBatch const& batch)
{
    begin_aborted(batch.last_offset());
    if (!batch.transactional)
        return false;
    auto const known = aborted_.find(batch.producer_id);
    if (known == aborted_.end()) {
        others_.insert(batch.producer_id);
        return false;
    }
    known->second.met = true;
    return true;
}

CleanedTransactions::Ended CleanedTransactions::on_marker(RecordBatch const& batch)
{
    begin_aborted(batch.last_offset());
    EndTransactionMarker const* const marker = end_marker_of(batch);
    if (marker == nullptr)
        return {.nothing_left = true, .aborted = {}};  // It was emptied before.
    if (marker->committed())
        return {.nothing_left = others_.erase(batch.producer_id) == 0, .aborted = {}};
    auto const known = aborted_.extract(batch.producer_id);
    if (known.empty() || !known.mapped().met)
        return {.nothing_left = true, .aborted = {}};
    return {.nothing_left = false, .aborted = known.mapped().is};
}

}  // namespace odradek::kafka
