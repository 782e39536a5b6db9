#include "tools/cli/commands/kafka/described_quotas.h"
#include "model/base/config/describe/java_double.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/trace/one_line.h"

namespace odradek::cli {

std::vector<DescribedQuotas> describe_quotas(ClusterView const& cluster, WantedQuotas const& wanted)
{
    auto const is_asked = [](bool kind, std::string const& name, std::string const& has) {
        return kind != has.empty() && (name.empty() || name == has);
    };
    std::vector<DescribedQuotas> all;
    for (std::string const& resource : cluster.image().configured_quotas()) {
        DescribedQuotas one{kafka::quota_entity_of(resource), {}};
        if (!is_asked(wanted.users, wanted.user, one.entity.user) ||
            !is_asked(wanted.clients, wanted.client, one.entity.client_id))
            continue;
        for (auto const& [key, value] : cluster.image().configs(resource))
            one.values.emplace_back(key, kafka::java_double(value));
        all.push_back(std::move(one));
    }
    return all;
}

std::string quota_line(DescribedQuotas const& quotas)
{
    std::string who;
    auto const add = [&](std::string_view type, std::string const& name) {
        if (!name.empty())
            who += (who.empty() ? "" : ", ") + (name == kafka::default_quota_entity
                                                    ? fmt::format("the default {}", type)
                                                    : fmt::format("{} '{}'", type, name));
    };
    add("user-principal", quotas.entity.user);
    add("client-id", quotas.entity.client_id);
    std::string values;
    for (auto const& [key, value] : quotas.values)
        values += fmt::format("{}{}={}", values.empty() ? "" : ", ", key, value);
    return fmt::format("Quota configs for {} are {}\n", sim::one_line(who), values);
}

}  // namespace odradek::cli
