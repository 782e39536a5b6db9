// A log decoded from saved state, and the observations that tell the checkers about its records.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster/external/initial_state.h"

namespace odradek::kafka::restore {

struct RestoredLog {
    TopicPartition id;
    std::string name;  // "orders-0"
    std::vector<BrokerId> replicas;
    Offset start;
    Offset end;
    std::vector<BatchRef> batches{};
    std::vector<Offset> segments{};  // The segments' base offsets; never empty.
};

// Reports the records as if `client` had sent them with acks=all just before the run.
void report_restored_logs(std::vector<RestoredLog> const& logs, std::uint32_t client,
                          InitialState::Observe const& observe);

}  // namespace odradek::kafka::restore
