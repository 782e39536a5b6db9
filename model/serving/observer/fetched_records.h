// Reports the records of a Fetch response that a correct consumer would pass to its application.
#pragma once

#include <cstdint>

#include "model/base/messages/fetch.h"
#include "model/serving/observer/observer_context.h"

namespace odradek::kafka::serving {

// Each range covers whole batches, and any gap between the requested offset and the first batch.
void report_fetched_records(ObserverContext const& context, std::uint32_t client,
                            kafka::FetchRequest const& request,
                            kafka::FetchResponse const& response);

}  // namespace odradek::kafka::serving
