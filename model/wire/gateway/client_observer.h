// Derives the observations of external clients from their requests and responses.
#pragma once

#include <cstdint>
#include <vector>

#include "model/cluster/names.h"
#include "model/observations/observation.h"
#include "model/process/message.h"
#include "model/record/record.h"
#include "model/wire/origin.h"

namespace odradek::kafka::wire {

// Requests and responses are the model's messages, after translation by the broker.
class ClientObserver {
public:
    struct Context {
        Origin const& origin;
        sim::Instant now;
        Names& names;
        std::vector<Observation>& observations;  // Receives the results.
    };

    // Sets `client` and `first_number` of a batch as it enters the cluster. `topic` is its name.
    void identify(Context const& context, std::string const& topic, std::int32_t partition,
                  RecordBatch& batch);
    // A broker passes the request to a role. Exactly one of the next three follows.
    void on_dispatched(Context const& context, Message const& request);
    // The response has been handed to the client.
    void on_delivered(Context const& context, Message const& request, Message const& response);
    // The request has no response (acks=0).
    void on_finished(Context const& context, Message const& request);
    // The client will never receive the response. The broker may still be processing the request.
    void on_abandoned(Context const& context, Message const& request);
    // Requests of the connection that are in flight may still be dispatched.
    void on_closed(Context const& context);
};

}  // namespace odradek::kafka::wire
