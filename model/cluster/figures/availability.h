// Measures the time without an active controller, and the duration of admin operations.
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
    void see(sim::Instant now, Observation const& observation);
    void has_controller(sim::Instant now, bool is_present);
    // Records an operation that is not an admin request, such as a restart.
    void done(std::string operation, sim::Duration took)
    {
        result_.requests.push_back({std::move(operation), took});
    }

    // Excludes the time before the first controller election.
    AvailabilityResult result(sim::Instant now) const;
    // The time at which the request took effect. In ZooKeeper mode, a topic can exist long after
    // its deletion was acknowledged.
    sim::Instant done_at(sim::Instant now, sim::Instant requested_at,
                         AdminResult const& response) const;

private:
    std::map<std::string, std::optional<sim::Instant>> topics_;    // Deletion times, by name.
    std::vector<std::pair<std::string, sim::Instant>> deletions_;  // Also of recreated topics.
    AvailabilityResult result_;
    bool has_begun_{false};
    std::optional<sim::Instant> without_controller_;
};

}  // namespace odradek::kafka
