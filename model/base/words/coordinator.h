// Trace events that the coordinators share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

struct CoordinatorReady {
    std::string_view topic;
    std::int32_t partition{0};
    Epoch epoch;
    std::size_t entries{0};
    std::string_view what;  // "groups", "transactional ids"
};
sim::Note words_of(CoordinatorReady const& event, sim::Who const& node_names);

// Explains a coordinator's error to non-experts: "it is no longer a member". Falls back to the
// error's name.
std::string error_explanation(Error error);

// The coordinator could not append records to its internal topic.
struct DecisionsNotWritten {
    std::string_view topic;
    std::int32_t partition{0};
    Error error;
};
sim::Note words_of(DecisionsNotWritten const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
