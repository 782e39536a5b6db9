#include "model/wire/observer/fetched_records.h"

#include <algorithm>
#include <set>

#include "model/record_bytes/control_record.h"

namespace odradek::kafka::wire {

RecordsConsumed fetched_records(std::uint32_t client, BrokerId broker, bool read_committed,
                                FetchPartitionResponse const& response)
{
    Offset const from = response.batches.front()->base_offset;
    RecordsConsumed fetched{client, response.partition, from, response.high_watermark, {}, from,
                            broker, read_committed};
    std::vector<kafka::AbortedTransaction> aborted = response.aborted_transactions.value;
    std::sort(aborted.begin(), aborted.end(),
              [](auto const& a, auto const& b) { return a.first_offset < b.first_offset; });
    auto next = aborted.begin();
    std::set<ProducerId> aborting;
    for (BatchRef const& batch : response.batches) {
        if (batch->damaged)
            break;
        fetched.to = batch->end_offset();
        for (; next != aborted.end() && next->first_offset < fetched.to; ++next)
            aborting.insert(next->producer_id);
        if (auto const* const marker = end_marker_of(*batch);
            marker != nullptr && !marker->committed())
            aborting.erase(batch->producer_id);
        bool const is_hidden =
            read_committed && batch->transactional && aborting.contains(batch->producer_id);
        if (batch->from_producer() && !batch->control && batch->record_count != 0 && !is_hidden)
            fetched.batches.push_back(without_payload(batch));
    }
    return fetched;
}

}  // namespace odradek::kafka::wire
