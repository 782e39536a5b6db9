// Trace events of replica moves between log directories.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/observations/replica_moves.h"
#include "model/base/protocol/errors.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

struct MoveProgress {
    std::string partition;
    MoveState state{};
    std::string from;
    std::string to;
};
sim::Note words_of(MoveProgress const& event, sim::Who const& node_names);

struct MoveRejected {
    std::string partition;
    std::string to;
    Error error{};
    char const* reason{""};
};
sim::Note words_of(MoveRejected const& event, sim::Who const& node_names);

// An event of a future log, which is the copy in the target directory. `stray`: it belongs to no
// move, and is deleted. `duplicate`: the partition has two logs at startup, and one is deleted.
struct FutureLogEvent {
    enum class What : std::uint8_t { truncated, restarted, corrupt, fenced, stray, duplicate };
    std::string partition;
    What kind{};
    Offset offset{};
};
sim::Note words_of(FutureLogEvent const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
