#include "model/cluster/figures/reading_figures.h"

#include <algorithm>

#include "model/base/record/external_records.h"

namespace odradek::kafka {

void ReadingFigures::observe(sim::Instant now, RecordsConsumed const& consumed)
{
    Client& client = clients_[consumed.client];
    if (client.records == 0)
        client.first = now;
    client.last = now;
    for (BatchRef const& batch : consumed.batches)
        for (std::int32_t index = 0; index < batch->record_count; ++index) {
            Offset const offset = batch->offset(index);
            if (offset < consumed.from || offset >= consumed.to)
                continue;
            ++client.records;
            client.bytes += static_cast<std::uint64_t>(std::max(batch->key_bytes(index), 0) +
                                                       std::max(batch->value_bytes(index), 0));
            // Kafka's timestamps are in milliseconds. If all records of a batch share one, the
            // batch has it with a higher precision.
            sim::Instant const created = batch->times || batch->external()
                                             ? clamped_timestamp(batch->create_time_ms(index))
                                             : batch->base_timestamp;
            client.latency.record((now - sim::Instant{}) - (created - start_date_));
        }
}

}  // namespace odradek::kafka
