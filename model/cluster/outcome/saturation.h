// The longest interval in which each resource of a broker was saturated. An average over the whole
// run would hide it.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

class Saturation {
public:
    void sample(sim::Instant now, Situation const& cluster);
    Findings notices(Situation const& cluster) const;
    void add_exhausted(Situation const& cluster, std::map<Hardware, std::string>& exhausted) const;

private:
    struct Resource {
        NodeId broker;
        MachineResult::Part part;  // Its work so far, in thousandths of a second at full load.
        sim::Instant busy_since;
        sim::Instant from{};
        sim::Instant to{};

        std::string text(Situation const& cluster) const;
    };

    std::vector<Resource const*> longest_first() const;

    std::map<std::pair<NodeId, std::string>, Resource> resources_;
    sim::Instant sampled_at_;
};

}  // namespace odradek::kafka
