// DescribeClientQuotas and AlterClientQuotas (KIP-546).
// Source: ClientQuotasImage, ClientQuotaControlManager.
#include <algorithm>
#include <set>

#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "model/base/protocol/client_quota_entity.h"
#include "model/base/protocol/stored_resources.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/serving/wire/handlers/admin/config_changes.h"
#include "model/serving/wire/handlers/admin/quota_values.h"

namespace odradek::kafka::serving {

namespace {

// By entity type. Null is the default entity.
using QuotaNames = std::map<std::string, std::optional<std::string>>;
using QuotaComponent = DescribeClientQuotasRequest::ComponentData;
enum class QuotaMatch : std::int8_t { exact, default_name, any_name };

bool is_quota_entity_type(std::string_view type)
{
    return type == "user" || type == "client-id" || type == "ip";
}

Problem check_quota_match(QuotaComponent const& component)
{
    QuotaMatch const type{component.match_type};
    if (type < QuotaMatch::exact || type > QuotaMatch::any_name)
        return invalid_admin_request(fmt::format("Unknown match type {}", static_cast<int>(type)));
    if (component.match.has_value() == (type == QuotaMatch::exact))
        return {};
    if (type == QuotaMatch::exact)
        return invalid_admin_request(
            "Request specified MATCH_TYPE_EXACT, but set match string to null.");
    return invalid_admin_request(
        fmt::format("Request specified MATCH_TYPE_{}, but also specified a match string.",
                    type == QuotaMatch::default_name ? "DEFAULT" : "SPECIFIED"));
}

Problem check_quota_filter(std::vector<QuotaComponent> const& components)
{
    std::set<std::string_view> types;
    for (QuotaComponent const& component : components) {
        std::string const& type = component.entity_type;
        if (type.empty())
            return invalid_admin_request("Invalid empty entity type.");
        if (!types.insert(type).second)
            return invalid_admin_request(
                fmt::format("Entity type {} cannot appear more than once in the filter.", type));
        if (!is_quota_entity_type(type))
            return {Error::unsupported_version, "Unsupported entity type " + type};
        if (Problem problem = check_quota_match(component); problem.error != Error::none)
            return problem;
    }
    if (types.contains("ip") && types.size() > 1)
        return invalid_admin_request(
            "Invalid entity filter component combination. IP filter component should not be used "
            "with user or clientId filter component.");
    return {};
}

QuotaNames quota_names_of(std::string const& resource)
{
    ClientQuotaEntity const entity = quota_entity_of(resource);
    QuotaNames names;
    auto const add = [&](char const* type, std::string const& name) {
        if (!name.empty())
            names[type] = name == default_quota_entity ? std::nullopt : std::optional{name};
    };
    add("user", entity.user);
    add("client-id", entity.client_id);
    if (resource.starts_with(ip_quota_prefix))
        add("ip", resource.substr(ip_quota_prefix.size()));
    return names;
}

// Kafka copies the changed values from a HashMap with 16 buckets into one that grows to fit them,
// and suites compare the resulting order. Values that were set one by one can have another.
std::pair<std::uint32_t, std::uint32_t> place_of_quota_value(std::string const& key,
                                                             std::size_t count)
{
    auto hash = static_cast<std::uint32_t>(java_hash(key));
    hash ^= hash >> 16U;
    return {hash % (count <= 3 ? 4U : 8U), hash % 16U};
}

bool matches_quota_filter(QuotaNames const& names, DescribeClientQuotasRequest const& filter)
{
    auto const is_satisfied = [&](QuotaComponent const& component) {
        auto const found = names.find(component.entity_type);
        return found != names.end() && (QuotaMatch{component.match_type} == QuotaMatch::any_name ||
                                        found->second == component.match);
    };
    return (!filter.strict || names.size() == filter.components.size()) &&
           std::all_of(filter.components.begin(), filter.components.end(), is_satisfied);
}

Problem duplicate_quota_entity(QuotaNames const& names)
{
    std::vector<std::string> entries;
    for (auto const& [type, name] : names)
        entries.push_back(type + "=" + name.value_or("null"));
    return invalid_admin_request(fmt::format(
        "Ignoring duplicate entity ClientQuotaEntity(entries={{{}}})", fmt::join(entries, ", ")));
}

Problem check_quota_names(QuotaNames const& names)
{
    if (names.empty())
        return invalid_admin_request("Invalid empty client quota entity");
    for (auto const& [type, name] : names) {
        if (!is_quota_entity_type(type))
            return invalid_admin_request("Unhandled client quota entity type: " + type);
        if (name == "")
            return invalid_admin_request(fmt::format("Empty {} not supported", type));
        if (name == default_quota_entity)
            return invalid_admin_request(
                "Odradek reserves the name <default>; use a null name for the default entity.");
    }
    if (names.contains("ip") && names.size() > 1)  // The missing space is Kafka's.
        return invalid_admin_request("Invalid quota entity combination, IP entity shouldnot be "
                                     "combined with User or ClientId");
    return {};
}

Problem ip_quota_to_text(std::string const& key, Float64 value, std::string& text)
{
    if (key != "connection_creation_rate")
        return invalid_admin_request("Invalid configuration key " + key);
    Problem problem = whole_quota_to_text(key, value, text);
    if (problem.error == Error::none && to_number(text) > INT32_MAX)
        return invalid_admin_request(
            fmt::format("Proposed value for {} is too large for an INT.", key));
    return problem;
}

ConfigChange quota_change_of(QuotaNames const& names,
                             std::vector<AlterClientQuotasRequest::OpData> const& operations)
{
    ClientQuotaEntity entity;
    for (auto const& [type, name] : names)
        (type == "user" ? entity.user : entity.client_id) =
            name.value_or(std::string{default_quota_entity});
    ConfigChange change{{resource_of(entity), {}}, check_quota_names(names)};
    auto const address = names.find("ip");
    if (address != names.end())
        change.resource.resource = std::string{ip_quota_prefix} +
                                   address->second.value_or(std::string{default_quota_entity});
    auto const to_text = address != names.end() ? ip_quota_to_text : quota_to_text;
    std::set<std::string_view> keys;
    for (auto const& operation : operations) {
        if (!keys.insert(operation.key).second)
            return {{}, duplicate_quota_entity(names)};
        AlterableConfig config{
            operation.key, operation.remove ? ConfigOperation::remove : ConfigOperation::set, {}};
        if (!operation.remove && change.problem.error == Error::none)
            change.problem = to_text(operation.key, operation.value, config.value.emplace());
        change.resource.configs.push_back(std::move(config));
    }
    return change;
}

}  // namespace

void handle(Call& call, DescribeClientQuotasRequest const& request)
{
    DescribeClientQuotasResponse response;
    if (Problem const problem = check_quota_filter(request.components);
        problem.error != Error::none) {
        report_problem(response, problem);
        response.entries.reset();
        return call.respond(std::move(response));
    }
    std::vector<std::string> resources = call.image().configured_quotas();
    for (std::string& address : call.image().configured_resources(ip_quota_prefix))
        resources.push_back(std::move(address));
    for (std::string const& resource : resources) {
        QuotaNames const names = quota_names_of(resource);
        ConfigMap const& quotas = call.image().configs(resource);
        if (quotas.empty() || !matches_quota_filter(names, request))
            continue;
        auto& entry = response.entries->emplace_back();
        for (auto const& [type, name] : names)
            entry.entity.push_back({type, name});
        for (auto const& [key, value] : quotas)
            entry.values.push_back({key, quota_from_text(value)});
        std::ranges::sort(entry.values, {}, [&](auto const& value) {
            return place_of_quota_value(value.key, quotas.size());
        });
    }
    call.respond(std::move(response));
}

// Unlike Kafka, which applies the first of duplicate entities although it reports an error.
void handle(Call& call, AlterClientQuotasRequest const& request)
{
    AlterClientQuotasResponse response;
    std::vector<ConfigChange> changes;
    std::map<QuotaNames, std::size_t> positions;
    for (auto const& entry : request.entries) {
        QuotaNames names;
        for (auto const& part : entry.entity)
            names[part.entity_type] = part.entity_name;
        if (auto const [known, is_new] = positions.emplace(names, changes.size()); !is_new) {
            changes[known->second].problem = duplicate_quota_entity(names);
            continue;
        }
        changes.push_back(quota_change_of(names, entry.ops));
        if (!call.broker().config().clients)
            changes.back().problem = {
                Error::invalid_request,
                "Odradek does not simulate quotas in a migration from ZooKeeper."};
        auto& result = response.entries.emplace_back();
        for (auto const& [type, name] : names)
            result.entity.push_back({type, name});
    }
    auto respond = [response](Call& resumed, std::vector<Problem> const& outcomes) mutable {
        for (std::size_t i = 0; i < outcomes.size(); ++i)
            report_problem(response.entries[i], outcomes[i]);
        resumed.respond(std::move(response));
    };
    forward_config_changes(call, std::move(changes), request.validate_only, std::move(respond));
}

}  // namespace odradek::kafka::serving
