// The invariants of replica moves between log directories.
#pragma once

#include <string>

#include "model/base/observations/replica_moves.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

// Checks that the promoted future log has the data of the log that it replaces. `fact` reports the
// completion of the move.
void check_promotion(Fact const& fact, ReplicaMoveChanged const& move, Moment started,
                     Names const& names, Verdicts& verdicts);

// The state of a move, finished or not, when the run ends.
struct MoveEnd {
    BrokerId broker;
    TopicPartition partition;
    std::string to;  // The target directory.
    Moment started;
    // How long the move has stalled with no fault, throttle or backoff to explain it. Zero if it is
    // over or cannot continue.
    sim::Duration idle{};
    // It or another move of its thread waits for the controller, so it gets a longer timeout.
    bool needs_controller{false};
};
// Reports a move that has stalled for too long.
void check_progress(MoveEnd const& move, Names const& names, Verdicts& verdicts);

}  // namespace odradek::kafka::check
