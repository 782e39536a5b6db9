#include "model/serving/observer/fetched_records.h"

#include <algorithm>
#include <map>
#include <set>

#include "model/base/observations/clients.h"
#include "model/base/record_bytes/control_record.h"

namespace odradek::kafka::serving {

static RecordsConsumed fetched_records(std::uint32_t client, BrokerId broker, bool read_committed,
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

void report_fetched_records(ObserverContext const& context, std::uint32_t client,
                            kafka::FetchRequest const& request,
                            kafka::FetchResponse const& response)
{
    // A request may repeat a partition, and an incremental one omits unchanged offsets.
    std::map<TopicPartition, Offset> requested;
    for (FetchPartition const& part : request.partitions) {
        Offset& offset = requested.try_emplace(part.partition, Offset{0}).first->second;
        offset = std::max(offset, part.fetch_offset);
    }
    for (FetchPartitionResponse const& part : response.partitions) {
        if (part.batches.empty())
            continue;
        RecordsConsumed fetched =
            fetched_records(client, context.origin.broker, request.read_committed, part);
        if (auto const offset = requested.find(part.partition); offset != requested.end())
            fetched.from = std::min(fetched.from, offset->second);
        context.observations.emplace_back(std::move(fetched));
    }
}

}  // namespace odradek::kafka::serving
