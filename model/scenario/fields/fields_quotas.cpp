// `quotas` of a scenario file, and the quota entities of a config step.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/base/protocol/client_quota_entity.h"
#include "model/base/text/spelling.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

bool read_quotas(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    *static_cast<ConfigMap*>(into) = read_quota_config(decoder, node);
    return true;
}

Node write_quotas(FieldRow const&, void const* from)
{
    return config_node(*static_cast<ConfigMap const*>(from));
}

constexpr FieldType quota_config{read_quotas, write_quotas, "#quotaConfig"};

constexpr std::array quota_fields{
    field<&QuotaSpec::user>(
        "user",
        "User to which the quotas apply, or \"<default>\" for users without their own quotas.")
        .quiet(),
    field<&QuotaSpec::client_id>("clientId",
                                 "Client ID to which the quotas apply, or \"<default>\" for client "
                                 "IDs without their own quotas.")
        .quiet(),
    field<&QuotaSpec::config>(
        "config",
        "Quota values, such as producer_byte_rate. Each broker enforces them independently.")
        .as(quota_config)
        .needed("for example, { \"producer_byte_rate\": 1048576 }"),
};

bool check_quota(Decoder& decoder, Fields& fields, QuotaSpec& quota)
{
    if (quota.user.empty() && quota.client_id.empty())
        decoder.error(fields.node(), "a quota needs \"user\" or \"clientId\"",
                      "for example, \"clientId\": \"payments\", or \"<default>\" for all clients");
    return true;
}

}  // namespace

Shape const quota_shape = shape<QuotaSpec, check_quota>("a quota", quota_fields)
                              .schema(R"({"anyOf": [ {"required": ["user"]},
    {"required": ["clientId"]} ]})");

ConfigMap read_quota_config(Decoder& decoder, Node const& node)
{
    decoder.has_machine(decoder.scenario().cluster.has_machines());
    ConfigMap quotas = decoder.config(node, {Scope::quota});
    for (auto const& [key, value] : quotas)
        if (value.starts_with('-') || to_ratio(value).numerator == 0)
            decoder.error(node.member(key)->value, fmt::format("{} must be greater than zero", key),
                          "remove the key to disable the limit");
    return quotas;
}

// A quota for a user or client ID that no workload has is probably misspelt. The names of real
// clients are not known in advance.
void Decoder::check_quotas()
{
    std::vector<std::string> users;
    std::vector<std::string> clients;
    for (Workload const& workload : scenario_.workloads) {
        users.push_back(workload.user);
        clients.push_back(workload.producer_id());
        clients.push_back(workload.consumer_id());
    }
    auto const warn_if_unknown = [&](std::string const& pointer, std::string_view noun,
                                     std::string const& name, std::vector<std::string> known) {
        if (name.empty() || name == default_quota_entity || known.empty() ||
            scenario_.has_external_workload() ||
            std::find(known.begin(), known.end(), name) != known.end())
            return;
        std::sort(known.begin(), known.end());
        known.erase(std::unique(known.begin(), known.end()), known.end());
        std::vector<std::string_view> const names{known.begin(), known.end()};
        std::string const hint = did_you_mean(nearest_names(name, names));
        Node const* const at = value_at(root_, pointer);
        warning(at == nullptr ? root_ : *at, fmt::format("no client has the {} \"{}\"", noun, name),
                !hint.empty()
                    ? hint
                    : listed(names.size() == 1 ? "the only valid value" : "valid values", names));
    };
    auto const check_entity = [&](std::string const& pointer, std::string const& user,
                                  std::string const& client_id) {
        warn_if_unknown(pointer + "/user", "user", user, users);
        warn_if_unknown(pointer + "/clientId", "client.id", client_id, clients);
    };
    for (std::size_t i = 0; i < scenario_.quotas.size(); ++i)
        check_entity(fmt::format("/quotas/{}", i), scenario_.quotas[i].user,
                     scenario_.quotas[i].client_id);
    bool has_any = !scenario_.quotas.empty();
    for (Step const& step : scenario_.timeline)
        if (auto const* const config = std::get_if<ConfigDetails>(&step.action.with)) {
            check_entity(step.source.pointer + "/with", config->user, config->client_id);
            has_any = has_any || !config->user.empty() || !config->client_id.empty();
        }
    for (Step const& step : scenario_.timeline)
        if (has_any && step.action.verb == Verb::migrate) {
            Node const* const at = value_at(root_, step.source.pointer);
            not_simulated(at == nullptr ? root_ : *at,
                          "migrating quotas from ZooKeeper to KRaft is not simulated yet",
                          "remove the quotas or the migrate step");
        }
}

}  // namespace odradek::kafka
