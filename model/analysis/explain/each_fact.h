// A run, fact by fact, for whoever looks for something in it.
#pragma once

#include <cstdint>

#include "model/base/observations/any.h"
#include "model/cluster/cluster.h"
#include "sim/trace/story.h"

namespace odradek::kafka::explain {

// Handles one event after the other, and calls `each` behind each of them.
template <class Each>
void for_each_event(Cluster& cluster, Each&& each)
{
    // Somebody has to listen, or nobody says why.
    cluster.listen([](sim::StoryEvent const&) {});
    for (bool goes_on = true; goes_on;) {
        std::uint64_t const before = cluster.events_handled();
        goes_on = cluster.step();
        if (cluster.events_handled() != before)
            each();
    }
    cluster.listen({});
}

// ... and gives away each fact.
template <class See>
void for_each_fact(Cluster& cluster, See&& see)
{
    for_each_event(cluster, [&] {
        if (cluster.last().to_process)
            for (Observation const& fact : cluster.observations())
                see(fact);
    });
}

}  // namespace odradek::kafka::explain
