// The payloads that the gateway and the brokers' listeners exchange.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "model/base/external/payload.h"
#include "model/base/external/setup.h"
#include "model/base/record_bytes/client_batch.h"
#include "model/serving/security/authorizer.h"
#include "model/serving/security/sasl_session.h"
#include "model/serving/wire/codec/frame.h"
#include "model/serving/wire/origin.h"
#include "model/serving/wire/reports.h"

namespace odradek::kafka::serving {

struct RequestPayload : WirePayload {
    Origin origin;
    Admission admission;
    Authorizer authorizer;
    Reports reports;
    RequestFrame frame;
    // Produce: the records of each partition, in request order. They are moved out of the frame.
    std::vector<ClientBatch> batches;
    std::vector<TopicId> failing_topics;  // Produce: an injected error refuses their records.
    std::shared_ptr<ExternalSetup const> setup;
};

// One of the model requests into which a wire request is translated.
struct DispatchPayload : WirePayload {
    sim::Ref<RequestPayload> request;
    Message message;
    bool refused{false};  // The handler refused it, so no part of the broker has seen it.
};

struct ResponsePayload : WirePayload {
    struct Exchange {
        sim::Ref<DispatchPayload> request;
        Message response;
    };

    sim::Ref<RequestPayload> request;
    std::vector<Exchange> exchanges;
    std::vector<AccessCheck> access_checks;
    std::function<void(SecurityState&)> security_change;
    std::string warning;  // For the log of the server.
    std::string notice;   // If set, the result has the warning too, as a notice of this name.
    std::string bytes;    // If the request was rejected, the reason.
};

// Sets the size and the hash, through which the bytes enter the run's digest.
void measure_frame(WirePayload& payload, std::string_view bytes);

}  // namespace odradek::kafka::serving
