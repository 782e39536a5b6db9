// Explains the latency of records. It only reads the cluster, so it cannot change a run.
//
// Observations move the first and last record of each batch from queue to queue, which gives the
// exact time of each stage. Samples record why a queue stands still. A record that leaves a queue
// is charged with the reasons of the time that it spent there, so its waits add up to its delay.
//
// A queued record gets the reason of the queue's first one. The interval between samples is a
// sixteenth of the wait so far, within 50 to 500 ms.
#pragma once

#include <memory>

#include "model/base/observations/observation.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

class LinkFaults;
class OutageFigures;
struct DelayAccount;
struct RunResult;
struct TimelineState;

struct TrackedRun {
    Situation const& cluster;
    LinkFaults const& links;
    TimelineState const& steps;
    OutageFigures const& outages;
};

class DelayTracker {
public:
    virtual ~DelayTracker() = default;
    virtual std::unique_ptr<DelayTracker> clone() const = 0;

    virtual void before_event(TrackedRun const& run) = 0;
    virtual void observe(Observation const& observation, Situation const& cluster) = 0;
    virtual void observe_derived(Observation const& event) = 0;
    virtual void on_outage(TopicPartition id) = 0;  // One has just begun.
    // `result` must have its accounts, clients, groups and partitions.
    virtual std::shared_ptr<DelayAccount const> finish(RunResult const& result,
                                                       TrackedRun const& run) = 0;
};

std::unique_ptr<DelayTracker> make_delay_tracker(Situation const& cluster, bool with_episodes);

}  // namespace odradek::kafka
