// What kafka-reassign-partitions --generate proposes: whole topics placed anew on the brokers that
// are named. Source: ReassignPartitionsCommand.generateAssignment.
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

// `topics`: the text of the file; `brokers`: "1,2,3". What Kafka draws follows from the run's seed,
// so the same question has the same answer. What is wrong is a UserError (1) in Kafka's words.
GeneratedReassignment generate_reassignment(SavedCluster const& of, std::string const& topics,
                                            std::string const& brokers, bool racks_count);

}  // namespace odradek::cli
