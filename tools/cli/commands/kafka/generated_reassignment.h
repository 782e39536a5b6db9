// kafka-reassign-partitions --generate: proposes a new placement of whole topics on the given
// brokers.
// Source: ReassignPartitionsCommand.generateAssignment.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/kafka/reassignment_json.h"
#include "tools/cli/commands/kafka/saved_cluster.h"

namespace odradek::cli {

struct GeneratedReassignment {
    std::vector<ReassignedPartition> current;
    std::vector<ReassignedPartition> proposed;
};

// `topics` is the content of the topics file, and `brokers` a list such as "1,2,3". Random choices
// derive from the run's seed, so the result is repeatable. Invalid input throws a UserError (1)
// with Kafka's message.
GeneratedReassignment generate_reassignment(SavedCluster const& saved, std::string const& topics,
                                            std::string const& brokers, bool is_rack_aware);

}  // namespace odradek::cli
