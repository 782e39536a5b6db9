#include "model/scenario/conditions/needs.h"

#include <algorithm>
#include <array>
#include <utility>
#include <variant>

#include "model/base/config/server_config.h"
#include "model/base/config/values.h"
#include "model/scenario/extensions.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

namespace {

// The properties of a simulated workload.
enum WorkloadTrait : std::uint16_t {
    is_simulated = 1 << 0,
    produces = 1 << 1,
    has_transactions = 1 << 2,
    consumes = 1 << 3,  // Except in a share group.
    commits_offsets = 1 << 4,
    joins_classic_group = 1 << 5,
    joins_consumer_group = 1 << 6,
    joins_share_group = 1 << 7,
    transforms = 1 << 8,
    transforms_exactly_once = 1 << 9,
    is_external_client = 1 << 10,  // The only trait of an external workload.
};

struct NeedRow {
    Need need;
    std::string_view text;
    unsigned traits{0};  // A workload with any of them meets the need.
};

constexpr unsigned joins_group = joins_classic_group | joins_consumer_group;

constexpr std::array need_rows{
    NeedRow{Need::nothing, ""},
    NeedRow{Need::unsupported, "a feature that is not simulated"},
    NeedRow{Need::kraft, "KRaft controllers"},
    NeedRow{Need::tiered_storage, "tiered storage"},
    NeedRow{Need::log_directories, "a broker with several log.dirs"},
    NeedRow{Need::client, "a client", is_simulated | is_external_client},
    NeedRow{Need::simulated_client, "a simulated client", is_simulated},
    NeedRow{Need::producer, "a producer", produces | is_external_client},
    NeedRow{Need::transactions, "a transactional producer", has_transactions | is_external_client},
    NeedRow{Need::consumer, "a consumer outside share groups", consumes | is_external_client},
    NeedRow{Need::simulated_consumer, "a simulated consumer outside share groups", consumes},
    NeedRow{Need::group, "a consumer group", commits_offsets | is_external_client},
    NeedRow{Need::simulated_group, "a simulated consumer group", commits_offsets},
    NeedRow{Need::membership, "a member of a consumer group or share group",
            joins_group | joins_share_group | is_external_client},
    NeedRow{Need::group_membership, "a member of a consumer group",
            joins_group | is_external_client},
    NeedRow{Need::simulated_membership, "a simulated member of a consumer group", joins_group},
    NeedRow{Need::classic_protocol, "a member with group.protocol=classic",
            joins_classic_group | is_external_client},
    NeedRow{Need::consumer_protocol, "KRaft and a member with group.protocol=consumer",
            joins_consumer_group | is_external_client},
    NeedRow{Need::simulated_consumer_protocol,
            "KRaft and a simulated member with group.protocol=consumer", joins_consumer_group},
    NeedRow{Need::share_group, "a share group", joins_share_group | is_external_client},
    NeedRow{Need::simulated_share_group, "a simulated share group", joins_share_group},
    NeedRow{Need::transform, "a transform workload", transforms},
    NeedRow{Need::exactly_once_transform, "an exactly-once transform workload",
            transforms_exactly_once},
    NeedRow{Need::external_client, "a real client, under `odradek serve` or `odradek test`",
            is_external_client},
};
static_assert(need_rows.size() == std::to_underlying(Need::external_client) + 1U);

NeedRow const& row_of_need(Need need)
{
    return *std::ranges::find(need_rows, need, &NeedRow::need);
}

unsigned group_traits(Workload const& workload, ConfigMap const& config)
{
    if (assigns_partitions(workload))
        return commits_offsets;
    auto const protocol = config.find("group.protocol");
    bool const is_classic = protocol == config.end() || lower(protocol->second) != "consumer";
    return commits_offsets | (is_classic ? joins_classic_group : joins_consumer_group);
}

unsigned traits_of_workload(Workload const& workload)
{
    if (std::holds_alternative<ExternalWorkload>(workload.is))
        return is_external_client;
    unsigned traits = is_simulated;
    if (!transactional_id_of(workload).empty())
        traits |= has_transactions;
    if (auto const* const reader = std::get_if<ReaderWorkload>(&workload.is)) {
        if (reader->share)
            return traits | joins_share_group;
        return traits | consumes | (reader->group ? group_traits(workload, reader->config) : 0U);
    }
    if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is)) {
        traits |= transforms | consumes | group_traits(workload, transform->consumer_config);
        if (transform->pattern == TransformWorkload::Pattern::exactly_once)
            traits |= transforms_exactly_once;
    }
    return traits | produces;
}

bool has_several_log_directories(Scenario const& scenario)
{
    ClusterSpec const& cluster = scenario.cluster;
    for (std::int32_t i = 0; i < cluster.brokers.count; ++i) {
        ConfigMap const config = cluster.config_of_broker(cluster.brokers.first_id + i);
        if (resolve_broker_config(scenario.run.kafka, config).log_dirs.size() > 1)
            return true;
    }
    return false;
}

}  // namespace

std::string_view need_text(Need need) { return row_of_need(need).text; }

bool is_workload_need(Need need) { return row_of_need(need).traits != 0; }

bool meets(Workload const& workload, Need need)
{
    return (traits_of_workload(workload) & row_of_need(need).traits) != 0;
}

bool meets(Scenario const& scenario, Need need)
{
    switch (need) {
    case Need::nothing:
        return true;
    case Need::kraft:
        return kraft_controller_count(scenario) > 0;
    case Need::tiered_storage:
        return uses_tiered_storage(scenario);
    case Need::log_directories:
        return has_several_log_directories(scenario);
    case Need::consumer_protocol:
    case Need::simulated_consumer_protocol:
        if (!meets(scenario, Need::kraft))
            return false;
        break;
    case Need::share_group:
        if (!meets(scenario, Need::kraft) || !hosts_share_groups(scenario))
            return false;
        break;
    default:
        break;
    }
    return std::ranges::any_of(scenario.workloads,
                               [&](Workload const& workload) { return meets(workload, need); });
}

std::int32_t kraft_controller_count(Scenario const& scenario)
{
    for (Step const& step : scenario.timeline)
        if (auto const* const migration = std::get_if<MigrateDetails>(&step.action.with))
            return migration->controllers;
    return scenario.cluster.controllers.count;
}

std::string group_id_of(Workload const& workload)
{
    if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is))
        return transform->group;
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    if (reader == nullptr || (!reader->group && !reader->share))
        return "";
    return reader->group ? reader->group->group : reader->share->group;
}

std::string with_member_number(std::string text, std::int32_t number)
{
    constexpr std::string_view placeholder = "{member}";
    if (std::size_t const at = text.find(placeholder); at != std::string::npos)
        text.replace(at, placeholder.size(), std::to_string(number));
    return text;
}

std::string transactional_id_of(Workload const& workload)
{
    ConfigMap const* config = nullptr;
    if (auto const* const producer = std::get_if<ProducerWorkload>(&workload.is))
        config = &producer->config;
    else if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is))
        config = &transform->producer_config;
    return config != nullptr && config->contains("transactional.id")
               ? config->at("transactional.id")
               : "";
}

}  // namespace odradek::kafka
