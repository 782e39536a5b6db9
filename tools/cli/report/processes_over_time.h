// Records the downtime of each process, the applied faults and the active controller over time.
#pragma once

#include <string>
#include <unordered_map>
#include <vector>

#include "model/cluster/cluster.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

class ProcessesOverTime {
public:
    explicit ProcessesOverTime(kafka::Cluster const& cluster);

    // Call after each event. Returns the processes that it stopped.
    std::vector<Place> observe(kafka::Cluster const& cluster);
    // A process's index equals its node number.
    std::optional<Place> place_of(std::string const& name) const;
    void finish(kafka::Cluster const& cluster, RecordedRun& run) &&;

private:
    bool update_downtime(kafka::Cluster const& cluster, Place place);

    std::vector<RecordedProcess> processes_;
    std::unordered_map<std::string, Place> places_;
    OverTime<ControllerState> controller_;
};

// The timeline actions and chaos faults applied so far.
std::vector<RecordedFault> faults_of(kafka::Cluster const& cluster,
                                     ProcessesOverTime const& processes);

}  // namespace odradek::report
