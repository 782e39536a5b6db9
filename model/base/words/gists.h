// Identifies the trace notes that explanations rank above others.
#pragma once

#include "sim/trace/note.h"

namespace odradek::kafka::words {

// The controller removes followers from an ISR, and the leader stays.
bool is_isr_shrink(sim::Gist gist);
// A call of a scripted client ends with an exception.
bool is_failed_call(sim::Gist gist);

}  // namespace odradek::kafka::words
