// DescribeAcls, CreateAcls and DeleteAcls (KIP-140, KIP-290). Source: AclApis, AclControlManager.
#include <fmt/format.h>

#include "model/base/text/ipv4_range.h"
#include "model/serving/wire/handlers/security/security_change.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::size_t max_acl_filters = 1'000;
constexpr std::size_t max_acl_bytes = 4'096;

template <class Code>
Code acl_code(std::int8_t value, Code last)
{
    return value > 0 && value <= static_cast<std::int8_t>(last) ? static_cast<Code>(value)
                                                                : Code::unknown;
}

template <class Code>
std::int8_t wire_code(Code code)
{
    return static_cast<std::int8_t>(code);
}

// A DescribeAcls request has the same fields as a filter of DeleteAcls.
template <class Fields>
AclFilter acl_filter_of(Fields const& filter)
{
    return {acl_code(filter.resource_type_filter, AclResource::user),
            filter.resource_name_filter,
            acl_code(filter.pattern_type_filter, AclPattern::prefixed),
            filter.principal_filter,
            filter.host_filter,
            acl_code(filter.operation, AclOperation::two_phase_commit),
            acl_code(filter.permission_type, AclPermission::allow)};
}

template <class Fields>
bool has_zero_code(Fields const& fields)
{
    if constexpr (requires { fields.resource_type; })
        return !fields.resource_type || !fields.resource_pattern_type || !fields.operation ||
               !fields.permission_type;
    else
        return !fields.resource_type_filter || !fields.pattern_type_filter || !fields.operation ||
               !fields.permission_type;
}

// Returns false if it has ended the call.
template <class Entries>
bool accept_acl_request(Call& call, Entries const& entries, char const* disabled_message)
{
    if (std::ranges::any_of(entries, [](auto const& entry) { return has_zero_code(entry); }))
        call.reject("an ACL has the code 0 (UNKNOWN), which Kafka cannot parse");
    else if (!call.security().spec.has_authorizer)
        respond_with_error(call, Error::security_disabled, disabled_message);
    else
        return true;
    return false;
}

std::string acl_host_problem(Call const& call, std::string const& host)
{
    if (!call.security().has_host_ranges)
        return {};
    if (host.empty())
        return "Host pattern cannot be null or empty";
    if (host.find('/') == std::string::npos)
        return {};
    std::optional<Ipv4Range> const range = parse_ipv4_range(host);
    if (!range)
        return host.find(':') != std::string::npos
                   ? "Odradek does not simulate IPv6 ranges; use one address or an IPv4 range."
                   : fmt::format("Invalid CIDR notation '{}'", host);
    if (range->prefix_bits > Ipv4Range::address_bits)
        return fmt::format("Invalid CIDR notation '{}': Value [{}] not in range [0,32]", host,
                           range->prefix_bits);
    return {};
}

std::string acl_problem(Call const& call, Acl const& acl)
{
    if (acl.resource == AclResource::cluster && acl.name != cluster_resource_name)
        return "The only valid name for the CLUSTER resource is kafka-cluster";
    if (acl.name.empty())
        return "Invalid empty resource name";
    if (acl.resource == AclResource::unknown)
        return "Invalid resourceType UNKNOWN";
    if (acl.pattern == AclPattern::unknown)
        return "Invalid patternType UNKNOWN";
    if (acl.operation == AclOperation::unknown)
        return "Invalid operation UNKNOWN";
    if (acl.permission == AclPermission::unknown)
        return "Invalid permissionType UNKNOWN";
    if (acl.name.size() + acl.principal.size() + acl.host.size() > max_acl_bytes)
        return fmt::format("Odradek limits an ACL to {} bytes.", max_acl_bytes);
    if (acl.principal.find(':') == std::string::npos)
        return fmt::format("Could not parse principal from `{}` (no colon is present separating "
                           "the principal type from the principal name)",
                           acl.principal);
    return acl_host_problem(call, acl.host);
}

}  // namespace

void handle(Call& call, DescribeAclsRequest const& request)
{
    if (!accept_acl_request(call, std::span{&request, 1},
                            "No Authorizer is configured on the broker"))
        return;
    AclFilter const filter = acl_filter_of(request);
    DescribeAclsResponse response;
    Acl const* previous = nullptr;
    for (auto const& [acl, creator] : call.security().acls) {
        if (!filter.matches(acl))
            continue;
        if (call.version() == 0 && acl.pattern != AclPattern::literal)
            continue;
        if (previous == nullptr ||
            std::tie(previous->resource, previous->name, previous->pattern) !=
                std::tie(acl.resource, acl.name, acl.pattern))
            response.resources.push_back(
                {wire_code(acl.resource), acl.name, wire_code(acl.pattern)});
        response.resources.back().acls.push_back(
            {acl.principal, acl.host, wire_code(acl.operation), wire_code(acl.permission)});
        previous = &acl;
    }
    call.respond(std::move(response));
}

void handle(Call& call, CreateAclsRequest const& request)
{
    if (!accept_acl_request(call, request.creations, "No Authorizer is configured."))
        return;
    CreateAclsResponse response;
    std::map<Acl, CreatedBy> created;
    for (auto const& creation : request.creations) {
        Acl const acl{acl_code(creation.resource_type, AclResource::user),
                      creation.resource_name,
                      acl_code(creation.resource_pattern_type, AclPattern::prefixed),
                      creation.principal,
                      creation.host,
                      acl_code(creation.operation, AclOperation::two_phase_commit),
                      acl_code(creation.permission_type, AclPermission::allow)};
        if (acl.resource == AclResource::any || acl.pattern == AclPattern::any ||
            acl.pattern == AclPattern::match || acl.operation == AclOperation::any ||
            acl.permission == AclPermission::any)
            return respond_with_error(call, Error::unknown_server_error);
        std::string problem = acl_problem(call, acl);
        if (problem.empty() && !call.security().acls.contains(acl) &&
            call.security().acls.size() + created.size() >= SecurityState::max_acls)
            problem = fmt::format("Odradek keeps at most {} ACLs; use prefixed ones.",
                                  SecurityState::max_acls);
        if (problem.empty())
            created.emplace(acl, CreatedBy::client);
        response.results.push_back(
            {problem.empty() ? Error::none : Error::invalid_request, problem});
    }
    commit_security_change(call, std::move(response), [created](SecurityState& state) {
        state.acls.insert(created.begin(), created.end());
    });
}

void handle(Call& call, DeleteAclsRequest const& request)
{
    if (!accept_acl_request(call, request.filters, "No Authorizer is configured."))
        return;
    DeleteAclsResponse response;
    std::vector<Acl> deleted;
    for (auto const& wire_filter : request.filters) {
        if (request.filters.size() > max_acl_filters || deleted.size() > SecurityState::max_acls)
            return respond_with_error(call, Error::policy_violation,
                                      "Odradek does not delete so many ACLs; use fewer filters.");
        AclFilter const filter = acl_filter_of(wire_filter);
        auto& result = response.filter_results.emplace_back();
        result.error_message.reset();
        if (filter.resource == AclResource::unknown || filter.pattern == AclPattern::unknown)
            report_problem(result, invalid_admin_request("Unknown patternFilter."));
        else if (filter.operation == AclOperation::unknown ||
                 filter.permission == AclPermission::unknown)
            report_problem(result, invalid_admin_request("Unknown entryFilter."));
        for (auto const& [acl, creator] : call.security().acls)
            if (filter.matches(acl)) {
                deleted.push_back(acl);
                result.matching_acls.push_back({Error::none, std::nullopt, wire_code(acl.resource),
                                                acl.name, wire_code(acl.pattern), acl.principal,
                                                acl.host, wire_code(acl.operation),
                                                wire_code(acl.permission)});
            }
    }
    commit_security_change(call, std::move(response), [deleted](SecurityState& state) {
        for (Acl const& acl : deleted)
            state.acls.erase(acl);
    });
}

}  // namespace odradek::kafka::serving
