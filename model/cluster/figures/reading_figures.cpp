#include "model/cluster/figures/reading_figures.h"

#include <algorithm>

#include "model/base/record/external_records.h"

namespace odradek::kafka {

void ReadingFigures::see(sim::Instant now, RecordsConsumed const& consumed)
{
    Client& client = clients_[consumed.client];
    if (client.records == 0)
        client.first = now;
    client.last = now;
    for (BatchRef const& batch : consumed.batches)
        for (std::int32_t place = 0; place < batch->record_count; ++place) {
            Offset const offset = batch->offset(place);
            if (offset < consumed.from || offset >= consumed.to)
                continue;
            ++client.records;
            client.bytes += static_cast<std::uint64_t>(std::max(batch->key_bytes(place), 0) +
                                                       std::max(batch->value_bytes(place), 0));
            // Kafka's timestamps are in milliseconds. If all records of a batch share one, the
            // batch has it with a higher precision.
            sim::Instant const made = batch->times || batch->external()
                                          ? clamped_timestamp(batch->create_time_ms(place))
                                          : batch->base_timestamp;
            client.latency.record((now - sim::Instant{}) - (made - start_date_));
        }
}

}  // namespace odradek::kafka
