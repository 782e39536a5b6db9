#include "tools/cli/real/relay/relay_path.h"

#include "model/cluster/making/qualities.h"

namespace odradek::cli {

void RelayPath::set(PathFaults const& way)
{
    for (std::uint32_t i = 0; i < faults_.links.size(); ++i)
        link_.remove_fault({}, i);
    faults_ = way;
    for (std::uint32_t i = 0; i < faults_.links.size(); ++i)
        link_.add_fault({}, i, kafka::link_fault(faults_.links[i]));
}

sim::Link::Crossing RelayPath::cross(sim::Chance& chance, sim::Instant now, std::uint64_t bytes)
{
    return link_.cross(chance, {}, {}, now, now, bytes);
}

}  // namespace odradek::cli
