// Turns a frame from an external client into the payload that travels to the broker.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/serving/application/client_observer.h"
#include "model/serving/error_paths/operation.h"
#include "model/serving/wire/payloads.h"

namespace odradek::kafka::serving {

// Validates the record batches of a decoded request, and numbers their records. The request's
// `origin` and `setup` must be set, and `context` must refer to that origin.
void observe_request(RequestPayload& request, ClientObserver& observer,
                     ClientObserver::Context const& context);

// Sets WirePayload::equivalent for Produce and Fetch.
void add_cost_equivalent(RequestPayload& request, Names const& names);

// The topics of a Produce request; empty for other APIs.
std::vector<std::string> topics_of(RequestPayload const& request, Names const& names);

// Without `with_records`, a send has no contents.
ProgramOperations operations_of(RequestPayload const& request, Names const& names,
                                bool with_records = false);
ProgramOperation send_operation(std::string const& topic, RecordBatch const& batch);

}  // namespace odradek::kafka::serving
