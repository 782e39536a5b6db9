// Reads the records of a cluster as a consumer with isolation.level=read_committed would.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "model/base/record_bytes/batch_reader.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::serving {

using RecordVisitor = std::function<void(std::int32_t partition, RecordInFile const& record)>;

// Reads the leaders' local logs to their ends, because a healed cluster commits all of them. Skips
// aborted and open transactions.
void visit_committed_records(Cluster const& cluster, std::string const& topic,
                             RecordVisitor const& visit);

}  // namespace odradek::kafka::serving
