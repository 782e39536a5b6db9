// Buffers observations for the checkers. Checkers cannot affect a run, so only the order of
// delivery matters, not its time. Delivery in batches of about a thousand keeps the checkers and
// the cluster from evicting each other's code and data from the CPU caches.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/process/names.h"
#include "model/check/judges.h"
#include "model/cluster/engine.h"

namespace odradek::kafka {

class Docket {
public:
    explicit Docket(check::Judges::Options options) : judges_(std::move(options)) {}

    // Adds an observation that `process` emitted during the engine's last event.
    void add(NodeId process, Observation const& observation, Engine const& engine,
             Names const& names);
    // Flushes the buffer and returns the checkers. Must also be called before a name changes.
    check::Judges& judges(Engine const& engine, Names const& names);

private:
    static constexpr std::size_t observations_per_flush = 1024;

    struct BufferedObservation {
        BufferedObservation(sim::Instant at, std::uint64_t event_number, NodeId source,
                            Observation const& observed)
            : time(at), event(event_number), process(source), observation(observed)
        {
        }

        sim::Instant time;
        std::uint64_t event;
        NodeId process;
        Observation observation;
    };

    check::Judges judges_;
    std::vector<BufferedObservation> buffer_;
    std::size_t delivered_{
        0};  // Delivered entries of buffer_; nonzero only after a checker throws.
};

}  // namespace odradek::kafka
