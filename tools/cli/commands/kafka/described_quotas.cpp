#include "tools/cli/commands/kafka/described_quotas.h"
#include "model/base/config/describe/java_double.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/trace/one_line.h"

namespace odradek::cli {

std::vector<DescribedQuotas> describe_quotas(ClusterView const& cluster, WantedQuotas const& wanted)
{
    auto const matches = [](bool kind, std::string const& name, std::string const& entity_name) {
        return kind != entity_name.empty() && (name.empty() || name == entity_name);
    };
    std::vector<DescribedQuotas> result;
    for (std::string const& resource : cluster.image().configured_quotas()) {
        DescribedQuotas quotas{kafka::quota_entity_of(resource), {}};
        if (!matches(wanted.users, wanted.user, quotas.entity.user) ||
            !matches(wanted.clients, wanted.client, quotas.entity.client_id))
            continue;
        for (auto const& [key, value] : cluster.image().configs(resource))
            quotas.values.emplace_back(key, kafka::java_double(value));
        result.push_back(std::move(quotas));
    }
    return result;
}

std::string quota_line(DescribedQuotas const& quotas)
{
    std::string entity;
    auto const add = [&](std::string_view type, std::string const& name) {
        if (!name.empty())
            entity += (entity.empty() ? "" : ", ") + (name == kafka::default_quota_entity
                                                          ? fmt::format("the default {}", type)
                                                          : fmt::format("{} '{}'", type, name));
    };
    add("user-principal", quotas.entity.user);
    add("client-id", quotas.entity.client_id);
    std::string values;
    for (auto const& [key, value] : quotas.values)
        values += fmt::format("{}{}={}", values.empty() ? "" : ", ", key, value);
    return fmt::format("Quota configs for {} are {}\n", sim::one_line(entity), values);
}

}  // namespace odradek::cli
