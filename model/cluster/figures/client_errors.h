// The errors that applications got from their clients, and those that producers retried.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/cluster/result.h"

namespace odradek::kafka {

class ClientErrors {
public:
    void observe(Observation const& observation);
    // Summed by workload, the most frequent first. `clients` are in the order of their numbers.
    std::vector<ClientErrorResult> results(std::vector<ClientResult> const& clients,
                                           Names const& names = {}) const;

private:
    // By client, call, error, and whether it was fatal.
    std::map<std::tuple<std::uint32_t, std::string, std::string, bool>, std::uint64_t> counts_;
};

}  // namespace odradek::kafka
