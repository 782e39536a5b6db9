// Consumer groups and transactions over time.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/cluster/cluster.h"
#include "tools/cli/report/partitions_over_time.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

class GroupsOverTime {
public:
    // Changes less than `min_interval` from each other are merged into their final state.
    explicit GroupsOverTime(sim::Duration min_interval) : min_interval_(min_interval) {}

    void observe(kafka::Cluster const& cluster, kafka::Observation const& observation,
                 PartitionsOverTime& partitions);
    // Clears the assignment of a member whose process has stopped.
    void on_process_stopped(sim::Instant now, Place process);
    void finish(RecordedRun& run) &&;

private:
    using Owners = std::map<Place, Place>;  // By partition.
    struct Group {
        RecordedGroup recorded;
        Owners owners;
        sim::Instant changed;  // The last change of `owners`, which is recorded once it is stable.
        bool is_recorded{true};
    };
    struct Transactions {
        std::string state;
        sim::Instant since;
        RecordedTransactions recorded;
    };

    Group& group(std::string const& name);
    // Call the first before each change of `owners`, to save the previous assignment if it is due,
    // and the second after the change.
    void record_partition_owners(sim::Instant now, Group& group) const;
    static void note_change(sim::Instant now, Group& group);
    void observe_transaction(sim::Instant now, std::string const& id, std::string state);

    sim::Duration min_interval_;
    std::map<std::string, Group> groups_;
    std::map<std::string, Transactions> transactions_;
};

}  // namespace odradek::report
