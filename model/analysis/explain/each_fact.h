// Iteration over the events and observations of a run.
#pragma once

#include <cstdint>

#include "model/base/observations/any.h"
#include "model/cluster/cluster.h"
#include "sim/trace/story.h"

namespace odradek::kafka::explain {

// Runs the cluster to its end, and calls `after_event` after every event.
template <class Callback>
void for_each_event(Cluster& cluster, Callback&& after_event)
{
    // Processes emit trace events only if a listener is set.
    cluster.listen([](sim::StoryEvent const&) {});
    for (bool goes_on = true; goes_on;) {
        std::uint64_t const before = cluster.events_handled();
        goes_on = cluster.step();
        if (cluster.events_handled() != before)
            after_event();
    }
    cluster.listen({});
}

// Runs the cluster to its end, and passes every observation to `visit`.
template <class Visitor>
void for_each_fact(Cluster& cluster, Visitor&& visit)
{
    for_each_event(cluster, [&] {
        if (cluster.last().to_process)
            for (Observation const& fact : cluster.observations())
                visit(fact);
    });
}

}  // namespace odradek::kafka::explain
