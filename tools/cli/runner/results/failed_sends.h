// Counts the sends whose callback reported an error.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "model/cluster/result.h"

namespace odradek::cli {

// By error. Records that the application discarded by aborting their transaction do not count.
inline std::map<std::string, std::uint64_t> failed_sends_of(kafka::RunResult const& result)
{
    std::map<std::string, std::uint64_t> counts;
    for (kafka::ClientErrorResult const& entry : result.client_errors)
        if (entry.call == "send" && entry.error != "TransactionAbortedException")
            counts[entry.error] += entry.count;
    return counts;
}

}  // namespace odradek::cli
