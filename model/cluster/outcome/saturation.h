// The longest interval in which one resource of a server was saturated. An average over the whole
// run would hide it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

class Saturation {
public:
    void sample(sim::Instant now, Situation const& cluster);
    std::vector<Notice> notices(Situation const& cluster) const;

private:
    struct Resource {
        std::int64_t work{0};  // Thousandths of a second at full load, so far.
        sim::Instant busy_since;
    };
    struct Server {
        std::map<std::string, Resource> resources;
        std::string worst;
        sim::Instant from;
        sim::Instant to;
    };

    std::map<NodeId, Server> servers_;
    sim::Instant sampled_at_;
};

}  // namespace odradek::kafka
