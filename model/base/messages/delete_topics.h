// DeleteTopics (API key 20). Asked of the controller, which forgets the topic and its configuration
// at once; brokers delete replicas when they read so.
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

struct DeleteTopicsResponse {
    Error error{Error::none};
    std::string message;

    bool operator==(DeleteTopicsResponse const&) const = default;
};
DESCRIBE(DeleteTopicsResponse, error, message)

struct DeleteTopicsRequest {
    using Response = DeleteTopicsResponse;
    static constexpr int api_key = 20;

    std::string name;
    AdminOptions options{};
    Tagged<std::optional<TopicId>> id{};  // If set, the topic must still have this ID.

    bool operator==(DeleteTopicsRequest const&) const = default;
};
DESCRIBE(DeleteTopicsRequest, name, options, id)

}  // namespace odradek::kafka
