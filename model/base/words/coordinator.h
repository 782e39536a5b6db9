// What a broker does as coordinator of what is in a partition of an internal topic.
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
sim::Note words_of(CoordinatorReady const& is, sim::Who const& who);

// Why a coordinator refuses a member of a group or a producer, for who does not know Kafka's
// errors: "it is no longer a member"; of the others the error's name.
std::string reason_of(Error error);

struct DecisionsNotWritten {
    std::string_view topic;
    std::int32_t partition{0};
    Error error;
};
sim::Note words_of(DecisionsNotWritten const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
