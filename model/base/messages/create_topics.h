// CreateTopics (API key 19). Asked of the controller.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/admin_options.h"
#include "model/base/messages/tagged.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/record/record.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct CreatedTopic {
    TopicId id{};
    std::int32_t partitions{0};
    std::int16_t replication_factor{0};
    bool operator==(CreatedTopic const&) const = default;
};
DESCRIBE(CreatedTopic, id, partitions, replication_factor)

struct CreateTopicsResponse {
    Error error{Error::none};
    std::string message;
    Tagged<CreatedTopic> created{};

    bool operator==(CreateTopicsResponse const&) const = default;
};
DESCRIBE(CreateTopicsResponse, error, message, created)

struct ConfigEntry {
    std::string key;
    std::string value;

    bool operator==(ConfigEntry const&) const = default;
};
DESCRIBE(ConfigEntry, key, value)

struct CreateTopicsRequest {
    using Response = CreateTopicsResponse;
    static constexpr int api_key = 19;

    std::string name;
    std::int32_t partitions{-1};          // -1: num.partitions.
    std::int16_t replication_factor{-1};  // -1: default.replication.factor.
    std::vector<std::vector<BrokerId>>
        assignment;  // Replicas by partition; empty: the controller places them.
    std::vector<ConfigEntry> configs;
    AdminOptions options{};

    bool operator==(CreateTopicsRequest const&) const = default;
};
DESCRIBE(CreateTopicsRequest, name, partitions, replication_factor, assignment, configs, options)

inline std::int64_t requested_partitions(CreateTopicsRequest const& request,
                                         std::int32_t by_default)
{
    if (!request.assignment.empty())
        return std::ssize(request.assignment);
    return request.partitions == -1 ? by_default : request.partitions;
}

}  // namespace odradek::kafka
