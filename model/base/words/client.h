// What every client says of the cluster that it looks for.
#pragma once

#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// From its bootstrap addresses: it has had no metadata for so long (KIP-1102), or no broker that it
// knows can be reached (KIP-899).
struct StartsOver {
    sim::Duration without_metadata{};  // 0: nobody can be reached.
};
sim::Note words_of(StartsOver const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
