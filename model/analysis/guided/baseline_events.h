// Events sampled from the baseline run, to which the search adds no faults. Every run matches the
// baseline until its first added fault, so that fault can be scheduled just before a known event.
// An event-triggered fault can only follow its event.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/analysis/guided/move.h"
#include "model/analysis/guided/random.h"

namespace odradek::kafka::guided {

struct BaselineEvent {
    sim::Instant at;
    Focus focus{};
};

class BaselineEvents {
public:
    // Keeps a uniform sample of each kind of event. `key` is a Signal::key.
    void add_event(std::uint64_t key, BaselineEvent const& baseline_event, Random& random);
    void add_step(sim::Instant at) { steps_.push_back({at}); }
    void restrict_to(sim::Instant from, sim::Instant until);  // Call after the last addition.

    // Picks a random event. A rare kind of event is as likely as a frequent one.
    std::optional<BaselineEvent> draw(Random& random) const;

private:
    struct Sample {
        std::uint64_t occurrences{0};
        std::vector<BaselineEvent> kept;
    };

    std::map<std::uint64_t, std::size_t> indexes_;  // Into samples_, by key.
    std::vector<Sample> samples_;                   // In the order of their first occurrence.
    std::vector<BaselineEvent> steps_;              // The steps of the scenario's timeline.
};

}  // namespace odradek::kafka::guided
