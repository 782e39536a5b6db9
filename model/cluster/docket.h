// The judges, and the facts that wait for them. Judges change no run, so it does not matter when
// they see a fact, only in which order. They see a thousand at once: their code and what they
// remember stay in the processor's caches meanwhile, and the cluster's between two such times.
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

    // That process has stated it, in the engine's last event.
    void add(NodeId process, Observation const& fact, Engine const& engine, Names const& names);
    // They have seen every fact. Also to be called before a name changes.
    check::Judges& judges(Engine const& engine, Names const& names);

private:
    static constexpr std::size_t at_once = 1024;

    struct Stated {
        Stated(sim::Instant at, std::uint64_t in, NodeId by, Observation const& what)
            : time(at), event(in), process(by), fact(what)
        {
        }

        sim::Instant time;
        std::uint64_t event;
        NodeId process;
        Observation fact;
    };

    check::Judges judges_;
    std::vector<Stated> waiting_;
    std::size_t seen_{0};  // Of those; not 0 only when a judge has thrown.
};

}  // namespace odradek::kafka
