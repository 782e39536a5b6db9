// Events of the run without moves. Every run repeats that run until its first move, so that move
// can precede such an event, whereas a signal can only trigger a move afterwards.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/analysis/guided/move.h"
#include "model/analysis/guided/random.h"

namespace odradek::kafka::guided {

struct Landmark {
    sim::Instant at;
    Focus focus{};
};

class Landmarks {
public:
    // Keeps a uniform sample of the occurrences of each signal.
    void add_signal(std::uint64_t key, Landmark const& landmark, Random& random);
    void add_step(sim::Instant at) { steps_.push_back({at}); }
    void restrict_to(sim::Instant from, sim::Instant until);  // After the last addition.

    // A rare signal is as likely as a frequent one.
    std::optional<Landmark> draw(Random& random) const;

private:
    struct Sample {
        std::uint64_t occurrences{0};
        std::vector<Landmark> kept;
    };

    std::map<std::uint64_t, std::size_t> indexes_;  // Into signals_, by key.
    std::vector<Sample> signals_;                   // In the order of their first occurrence.
    std::vector<Landmark> steps_;                   // Of the scenario's timeline.
};

}  // namespace odradek::kafka::guided
