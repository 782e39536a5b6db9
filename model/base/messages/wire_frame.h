// A request from an external client, or the response to it. model/serving/wire translates both.
#pragma once

#include "model/base/external/payload.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct WireFrame {
    sim::Ref<WirePayload> payload;

    bool operator==(WireFrame const&) const = default;
};
DESCRIBE(WireFrame, payload)

// The message that determines the processing cost of `message`.
inline Message const& cost_equivalent_of(Message const& message)
{
    auto const* const frame = get_if<WireFrame>(&message);
    return frame != nullptr && frame->payload->equivalent ? *frame->payload->equivalent : message;
}

}  // namespace odradek::kafka
