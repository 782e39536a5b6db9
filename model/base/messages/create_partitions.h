// CreatePartitions (API key 37; KIP-195). A topic gets more partitions; it can never have fewer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/admin_options.h"
#include "model/base/messages/tagged.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct CreatePartitionsResponse {
    Error error{Error::none};
    std::string message;

    bool operator==(CreatePartitionsResponse const&) const = default;
};
DESCRIBE(CreatePartitionsResponse, error, message)

struct CreatePartitionsRequest {
    using Response = CreatePartitionsResponse;
    static constexpr int api_key = 37;

    std::string name;
    std::int32_t count{0};  // Of partitions, all together.
    // Replicas of each new partition; empty: the controller places them.
    std::vector<std::vector<BrokerId>> assignments;
    AdminOptions options{};
    Tagged<bool> is_manual{};  // `assignments` applies even if it is empty.

    bool operator==(CreatePartitionsRequest const&) const = default;
};
DESCRIBE(CreatePartitionsRequest, name, count, assignments, options, is_manual)

}  // namespace odradek::kafka
