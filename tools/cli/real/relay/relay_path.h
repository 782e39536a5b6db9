// One direction between two processes of a real cluster. It applies the simulator's link model
// (sim/network/link.h) in real time.
#pragma once

#include <cstdint>

#include "sim/network/link.h"
#include "sim/random/chance.h"
#include "sim/time.h"
#include "tools/cli/real/relay/relays.h"

namespace odradek::cli {

class RelayPath {
public:
    explicit RelayPath(sim::Actor number) : link_(number) {}

    void set(PathFaults const& way);
    bool is_cut() const { return faults_.cut; }
    bool is_held() const { return faults_.held; }
    // Whatever is sent is there at once.
    bool is_free() const { return !faults_.cut && !faults_.held && faults_.links.empty(); }

    // A message of so many bytes is sent now.
    sim::Link::Crossing cross(sim::Chance& chance, sim::Instant now, std::uint64_t bytes);
    // A packet without content. Nothing is said of its being lost.
    sim::Duration latency(sim::Chance& chance) { return link_.latency(chance, {}); }
    bool loses_packet(sim::Chance& chance) { return link_.loses_packet(chance); }

private:
    PathFaults faults_;
    sim::Link link_;
};

}  // namespace odradek::cli
