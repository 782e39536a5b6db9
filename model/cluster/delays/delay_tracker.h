// Explains the latency of records. It only reads the cluster, so it cannot change a run.
//
// Observations move the first and last record of each batch from queue to queue, which gives the
// exact time of each stage. Samples record why a queue stands still. A record that leaves a queue
// is charged with the reasons of the time that it spent there, so its waits add up to its delay.
#pragma once

#include <memory>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/check/records/account.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

class LinkFaults;
struct DelayAccount;
struct TimelineState;

class DelayTracker {
public:
    virtual ~DelayTracker() = default;
    virtual std::unique_ptr<DelayTracker> clone() const = 0;

    virtual void before_event(Situation const& cluster, LinkFaults const& links,
                              TimelineState const& steps) = 0;
    virtual void observe(Observation const& observation, Situation const& cluster) = 0;
    virtual std::shared_ptr<DelayAccount const> finish(std::vector<check::Account> const& accounts,
                                                       Situation const& cluster,
                                                       LinkFaults const& links,
                                                       TimelineState const& steps) = 0;
};

std::unique_ptr<DelayTracker> make_delay_tracker(Situation const& cluster);

}  // namespace odradek::kafka
