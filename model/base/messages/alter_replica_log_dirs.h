// AlterReplicaLogDirs (API key 34, KIP-113). Asks a broker to move replicas between its log
// directories. The response only confirms that a move has started.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/errors.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct ReplicaLogDir {
    std::string topic;
    std::int32_t partition{0};
    std::string log_dir;  // As in BrokerConfig::log_dirs.

    bool operator==(ReplicaLogDir const&) const = default;
};
DESCRIBE(ReplicaLogDir, topic, partition, log_dir)

struct AlterReplicaLogDirsResponse {
    std::vector<Error> errors;  // In request order.

    bool operator==(AlterReplicaLogDirsResponse const&) const = default;
};
DESCRIBE(AlterReplicaLogDirsResponse, errors)

struct AlterReplicaLogDirsRequest {
    using Response = AlterReplicaLogDirsResponse;
    static constexpr int api_key = 34;

    std::vector<ReplicaLogDir> replicas;

    bool operator==(AlterReplicaLogDirsRequest const&) const = default;
};
DESCRIBE(AlterReplicaLogDirsRequest, replicas)

}  // namespace odradek::kafka
