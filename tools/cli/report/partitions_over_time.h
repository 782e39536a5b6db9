// Records the controller's view of topics and partitions over time.
#pragma once

#include <map>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/protocol/types.h"
#include "model/cluster/cluster.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

class PartitionsOverTime {
public:
    void observe(kafka::Cluster const& cluster, kafka::Observation const& observation);
    // The partition's index in the report, assigned on first use.
    Place place_of(kafka::Cluster const& cluster, kafka::TopicPartition partition);
    void finish(kafka::Cluster const& cluster,
                std::map<kafka::TopicPartition, std::vector<RecordedLog>> logs,
                RecordedRun& run) &&;

private:
    void add_outages(kafka::Cluster const& cluster, RecordedRun& run);

    std::vector<RecordedTopic> topics_;
    std::vector<RecordedPartition> partitions_;
    std::map<kafka::TopicId, Place> topic_places_;
    std::map<kafka::TopicPartition, Place> places_;
};

}  // namespace odradek::report
