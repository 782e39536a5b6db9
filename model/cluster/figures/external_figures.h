// Counts the records of external clients, which keep no statistics of their own.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "model/base/observations/observation.h"
#include "model/base/process/names.h"
#include "model/client/latency_histogram.h"
#include "model/cluster/result.h"

namespace odradek::kafka {

class ExternalFigures {
public:
    struct Client {
        std::uint32_t index{0};  // In Names.
        ClientResult counts;
        LatencyHistogram latency;  // From the first request to the acknowledgement, per record.
        std::map<std::uint64_t, sim::Instant> pending;  // By the number of a batch's first record.
    };

    // True if the observation is about records that an external client sent or fetched.
    bool observe(sim::Instant now, Observation const& observation, Names const& names);
    std::map<std::string, Client> const& clients() const { return clients_; }  // By name.

private:
    std::map<std::string, Client> clients_;
};

}  // namespace odradek::kafka
