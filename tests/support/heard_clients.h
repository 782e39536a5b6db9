// Converts the observations of simulated clients into the per-record JSON lines of real clients, so
// that the checkers of real runs can be tested without real Kafka.
#pragma once

#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "model/cluster/cluster.h"

namespace odradek::test {

class HeardClients {
public:
    explicit HeardClients(kafka::Names const& names) : names_(names) {}

    // The lines for the last event.
    std::vector<nlohmann::json> heard(kafka::Cluster& cluster) const;

private:
    kafka::Names const& names_;
};

}  // namespace odradek::test
