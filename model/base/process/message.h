// One message, of whatever kind. What kinds there are stands in model/base/messages/any.h; a role
// includes those it sends and answers.
#pragma once

#include <cstdint>
#include <string>

#include "sim/containers/one_of.h"
#include "sim/trace/digest.h"
#include "sim/trace/fingerprint.h"

namespace odradek::kafka {

struct Message : sim::OneOf<Message, 208> {
    using OneOf::OneOf;

    static sim::Kind const& kind(std::uint32_t id);
};

// "ProduceRequest", "FetchResponse".
char const* name_of(Message const& message);
// Bytes on the wire, frame and header included.
std::uint64_t wire_size(Message const& message);
void add_to(sim::Digest& digest, Message const& message);
// Both at once.
sim::SizeAndFingerprint size_and_fingerprint(Message const& message);

}  // namespace odradek::kafka
