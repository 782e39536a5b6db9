// The facts about a simulated group or reader that its account needs, and that observations lack.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "model/base/protocol/types.h"
#include "model/check/clients/readers.h"
#include "model/check/records/account.h"

namespace odradek::kafka::check {

// A group's position in a partition at the end of the run.
struct FinalPosition {
    std::int64_t committed{-1};
    // The offsets that a running member is still processing.
    std::int64_t working_from{0};
    std::int64_t working_to{0};
};

struct Subscription {
    ReaderName reader;
    Account::Kind kind{};
    std::string name;
    bool resets_to_earliest{false};
    std::map<TopicPartition, FinalPosition> partitions{};
};

}  // namespace odradek::kafka::check
