// The invariants of replica moves between log directories.
#pragma once

#include <string>

#include "model/base/observations/replica_moves.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

// `fact` reports the completion of the move.
void check_promotion(Fact const& fact, ReplicaMoveChanged const& move, Moment started,
                     Names const& names, Verdicts& verdicts);

// A move at the end of a run.
struct MoveEnd {
    BrokerId broker;
    TopicPartition partition;
    std::string to;
    Moment started;
    // The time without progress, fault, throttle or backoff. Zero unless the move can continue.
    sim::Duration idle{};
    bool needs_controller{false};
};
void check_progress(MoveEnd const& move, Names const& names, Verdicts& verdicts);

}  // namespace odradek::kafka::check
