// Trace events that all clients share.
#pragma once

#include <string_view>

#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// The client rebootstraps, because it has had no metadata for too long (KIP-1102) or no known
// broker is reachable (KIP-899).
struct StartsOver {
    sim::Duration without_metadata{};  // 0 if the cause is that no broker is reachable.
};
sim::Note words_of(StartsOver const& event, sim::Who const& node_names);

// A call of a scripted client has ended.
struct CallEnded {
    std::string_view method;
    std::string_view exception;  // Empty if it has succeeded.
};
sim::Note words_of(CallEnded const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
