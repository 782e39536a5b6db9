#include "model/serving/security/acl.h"

#include <array>

#include <fmt/format.h>

namespace odradek::kafka::serving {

bool Acl::covers(std::string_view resource_name) const
{
    return pattern == AclPattern::prefixed ? resource_name.starts_with(name)
                                           : name == "*" || name == resource_name;
}

bool AclFilter::matches(Acl const& acl) const
{
    auto const fits = [](auto wanted, auto actual) {
        return wanted == decltype(wanted)::any || wanted == actual;
    };
    bool const has_name = pattern == AclPattern::match
                              ? !name || acl.covers(*name)
                              : fits(pattern, acl.pattern) && name.value_or(acl.name) == acl.name;
    return has_name && fits(resource, acl.resource) && fits(operation, acl.operation) &&
           fits(permission, acl.permission) && principal.value_or(acl.principal) == acl.principal &&
           host.value_or(acl.host) == acl.host;
}

std::vector<Acl> acls_of(AclSpec const& spec)
{
    Acl acl{.resource = AclResource::cluster,
            .name = std::string{cluster_resource_name},
            .pattern = spec.prefixed ? AclPattern::prefixed : AclPattern::literal,
            .principal = spec.principal,
            .host = spec.host,
            .permission = spec.deny ? AclPermission::deny : AclPermission::allow};
    for (auto const& [resource, name] :
         {std::pair{AclResource::topic, spec.topic}, std::pair{AclResource::group, spec.group},
          std::pair{AclResource::transactional_id, spec.transactional_id}})
        if (name) {
            acl.resource = resource;
            acl.name = *name;
        }
    std::vector<Acl> acls(spec.operations.size(), acl);
    for (std::size_t i = 0; i < acls.size(); ++i)
        acls[i].operation = spec.operations[i];
    return acls;
}

std::string_view to_string(AclOperation operation)
{
    constexpr std::array<std::string_view, 16> names{"Unknown",
                                                     "Any",
                                                     "All",
                                                     "Read",
                                                     "Write",
                                                     "Create",
                                                     "Delete",
                                                     "Alter",
                                                     "Describe",
                                                     "ClusterAction",
                                                     "DescribeConfigs",
                                                     "AlterConfigs",
                                                     "IdempotentWrite",
                                                     "CreateTokens",
                                                     "DescribeTokens",
                                                     "TwoPhaseCommit"};
    return names.at(static_cast<std::size_t>(operation));
}

std::string describe_access(AclOperation operation, AclResource resource, std::string_view name)
{
    if (resource == AclResource::cluster)
        return fmt::format("{} on the cluster", to_string(operation));
    return fmt::format("{} on {} {}", to_string(operation),
                       resource == AclResource::topic   ? "topic"
                       : resource == AclResource::group ? "group"
                                                        : "transactional ID",
                       name);
}

std::vector<std::string> kafka_acls_arguments(Acl const& acl)
{
    std::vector<std::string> arguments{"--allow-principal", acl.principal, "--operation",
                                       std::string{to_string(acl.operation)}};
    if (acl.resource == AclResource::cluster)
        arguments.emplace_back("--cluster");
    else
        arguments.insert(arguments.end(),
                         {acl.resource == AclResource::topic   ? "--topic"
                          : acl.resource == AclResource::group ? "--group"
                                                               : "--transactional-id",
                          acl.name});
    return arguments;
}

}  // namespace odradek::kafka::serving
