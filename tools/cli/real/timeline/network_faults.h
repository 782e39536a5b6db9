// What steps have done to the network between real processes, and nobody has mended yet: partition,
// isolate, hold, link and heal, as the simulator does them (model/cluster/faults/link_faults.h).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/action.h"
#include "tools/cli/real/relay/relay_network.h"

namespace odradek::cli {

class NetworkFaults {
public:
    using Processes = std::vector<std::string>;  // "broker-1", "controller-0", "shop[0]"

    // `everybody` is who an isolated process is cut off from.
    NetworkFaults(RelayNetwork& relays, Processes everybody);

    // `by`: partition, isolate, hold or link; its selectors say `targets`, or `sides` if it has
    // `between`. `step` is whatever the caller numbers its steps by. The answer is for end().
    int begin(kafka::Action const& by, std::uint32_t step, Processes const& targets,
              std::vector<Processes> const& sides);
    // Its time is over. Somebody may have mended it before.
    void end(int fault);
    // Mends what touches these processes (none: everything), of that step only if one is named.
    void heal(Processes const& of = {}, std::optional<std::uint32_t> step = {});

private:
    using Pair = std::pair<std::string, std::string>;  // From, to.
    struct Fault {
        int number{0};
        std::uint32_t step{0};
        Pair pair;
        PathFaults way;
    };

    void mend(std::function<bool(Fault const&)> const& is_meant);
    void set_anew(std::set<Pair> const& pairs);  // By what is left to be said of them.

    RelayNetwork& relays_;
    Processes everybody_;
    std::vector<Fault> faults_;  // In the order in which they began.
    int begun_{0};
};

}  // namespace odradek::cli
