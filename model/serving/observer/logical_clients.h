// Tells apart, by client.id, the real clients that share one simulated process (an endpoint).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "model/serving/observer/observer_context.h"

namespace odradek::kafka::serving {

struct LogicalClient {
    std::uint32_t index{0};  // The client's index in Names.
    std::uint64_t next_transaction{0};
};

class LogicalClients {
public:
    // Registers the sender when it is first seen.
    LogicalClient& sender(ObserverContext const& context);

private:
    std::map<std::pair<std::uint32_t, std::string>, LogicalClient> named_;  // By endpoint and ID.
    // By endpoint: the clients without an ID, and those beyond the size limit of `named_`.
    std::map<std::uint32_t, LogicalClient> others_;
};

}  // namespace odradek::kafka::serving
