// Who was there when: processes over time, what was done to them, and who was the controller.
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

    // Behind an event. Whose process is no more since then.
    std::vector<Place> see(kafka::Cluster const& cluster);
    // The places of processes are the numbers of their nodes.
    std::optional<Place> place_of(std::string const& name) const;
    void finish(kafka::Cluster const& cluster, RecordedRun& run) &&;

private:
    bool look(kafka::Cluster const& cluster, Place place);

    std::vector<RecordedProcess> processes_;
    std::unordered_map<std::string, Place> places_;
    OverTime<ControllerIs> controller_;
};

// What was done to the cluster so far, by the scenario and by chaos.
std::vector<RecordedFault> faults_of(kafka::Cluster const& cluster,
                                     ProcessesOverTime const& processes);

}  // namespace odradek::report
