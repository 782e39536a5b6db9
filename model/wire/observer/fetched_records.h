// Reports the records of a Fetch response that a correct consumer would pass to its application.
#pragma once

#include <cstdint>

#include "model/messages/fetch.h"
#include "model/observations/clients.h"

namespace odradek::kafka::wire {

// The range covers whole batches. `response` must have at least one batch.
RecordsConsumed fetched_records(std::uint32_t client, BrokerId broker, bool read_committed,
                                FetchPartitionResponse const& response);

}  // namespace odradek::kafka::wire
