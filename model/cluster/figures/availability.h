// For how long a cluster had no controller, and when what was asked of it was done.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/client/admin/admin_request.h"
#include "model/cluster/result.h"
#include "sim/time.h"

namespace odradek::kafka {

class Availability {
public:
    void see(sim::Instant now, Observation const& fact);
    void has_controller(sim::Instant now, bool there);
    // What an operator has done without asking the cluster for it: restarts.
    void done(std::string what, sim::Duration took)
    {
        result_.requests.push_back({std::move(what), took});
    }

    // Without what of the run came before the first controller.
    AvailabilityResult result(sim::Instant now) const;
    // When it was so. With ZooKeeper a topic is there for long after its deletion was confirmed.
    sim::Instant done_at(sim::Instant now, sim::Instant asked, AdminResult const& answer) const;

private:
    std::map<std::string, std::optional<sim::Instant>> topics_;  // By name; since when it is gone.
    std::vector<std::pair<std::string, sim::Instant>> deletions_;  // Also of recreated topics.
    AvailabilityResult result_;
    bool has_begun_{false};
    std::optional<sim::Instant> without_controller_;
};

}  // namespace odradek::kafka
