// Extends the settle phase, in which the cluster recovers after all faults have ended, while
// pending work is within its timeout (tools/manual/reference/judging.md).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/cluster/outcome/pending_work.h"

namespace odradek::kafka {

class SettleExtension {
public:
    // Call it whenever the run would end. Returns the time to continue; zero ends the run.
    sim::Duration extend(std::vector<PendingWork> work, Situation const& cluster);
    // Adds the length and the notices. The result must have its violations.
    void report(Situation const& cluster, RunResult& result) const;

private:
    struct Deadline {
        sim::Instant expires;
        std::int64_t progress{0};
    };

    std::vector<PendingWork> work_;              // At the last inspection.
    std::map<std::string, Deadline> deadlines_;  // By subject.
    sim::Duration length_;
    std::string last_reason_;
};

}  // namespace odradek::kafka
