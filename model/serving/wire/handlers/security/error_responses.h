// The response of any API to a request that fails as a whole.
// Source: AbstractRequest.getErrorResponse and its overrides.
#pragma once

#include <optional>
#include <string>

#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

// Some APIs replace the message with the error's default one, or omit it.
void respond_with_error(Call& call, Error error, std::optional<std::string> message = std::nullopt);

}  // namespace odradek::kafka::serving
