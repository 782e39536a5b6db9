// The ACLs that a request needs as a whole. Handlers check those of single topics, groups and IDs.
// Source: KafkaApis, ControllerApis.
#pragma once

#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

// Returns false if it has ended the call with a denial.
bool authorize_request(Call& call);

}  // namespace odradek::kafka::serving
