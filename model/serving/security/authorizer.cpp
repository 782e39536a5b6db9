#include "model/serving/security/authorizer.h"

#include <algorithm>
#include <vector>

#include "model/base/text/ipv4_range.h"

namespace odradek::kafka::serving {

// Only an entry that allows an operation implies others.
static bool acl_includes(Acl const& acl, AclOperation wanted)
{
    using enum AclOperation;
    if (acl.operation == all || acl.operation == wanted)
        return true;
    if (acl.permission != AclPermission::allow)
        return false;
    if (wanted == describe)
        return acl.operation == read || acl.operation == write || acl.operation == remove ||
               acl.operation == alter;
    return wanted == describe_configs && acl.operation == alter_configs;
}

bool Authorizer::is_unrestricted() const
{
    return !state->spec.has_authorizer || std::ranges::count(state->spec.super_users, user) != 0;
}

bool Authorizer::applies_to_client(Acl const& acl) const
{
    if (acl.principal != "User:*" && acl.principal != principal())
        return false;
    if (acl.host == "*" || acl.host == host)
        return true;
    std::optional<Ipv4Range> const range = parse_ipv4_range(acl.host);
    std::optional<Ipv4Range> const own = parse_ipv4_range(host);
    return state->has_host_ranges && range && own && range->contains(*own);
}

AclDecision Authorizer::decide(AclOperation operation, AclResource resource,
                               std::string_view name) const
{
    if (is_unrestricted())
        return AclDecision::allowed;
    bool is_protected = false;
    bool is_allowed = false;
    // The prefixes of a name sort between its first character and the name itself.
    for (std::string_view const last : {name, std::string_view{"*"}})
        for (auto entry = state->acls.lower_bound({resource, std::string{last.substr(0, 1)}});
             entry != state->acls.end() && entry->first.resource == resource &&
             entry->first.name <= last;
             ++entry) {
            Acl const& acl = entry->first;
            if (!acl.covers(name))
                continue;
            is_protected = true;
            if (!applies_to_client(acl) || !acl_includes(acl, operation))
                continue;
            if (acl.permission == AclPermission::deny)
                return AclDecision::denied;
            is_allowed = true;
        }
    return is_allowed || (!is_protected && state->spec.allow_everyone_if_no_acl)
               ? AclDecision::allowed
               : AclDecision::no_acl;
}

bool Authorizer::may_write_any_topic() const
{
    if (decide(AclOperation::write, AclResource::topic, "hardcode") == AclDecision::allowed)
        return true;  // Kafka tries this name first, for super users and the default.
    std::vector<Acl const*> allows;
    std::vector<Acl const*> denies;
    for (auto const& [acl, creator] : state->acls)
        if (acl.resource == AclResource::topic && applies_to_client(acl) &&
            acl_includes(acl, AclOperation::write))
            (acl.permission == AclPermission::allow ? allows : denies).push_back(&acl);
    auto const is_wildcard = [](Acl const* acl) {
        return acl->pattern == AclPattern::literal && acl->name == "*";
    };
    return std::ranges::any_of(allows, [&](Acl const* allow) {
        return std::ranges::none_of(denies, [&](Acl const* deny) {
            return is_wildcard(deny) ||
                   (!is_wildcard(allow) && deny->covers(allow->name) &&
                    (deny->pattern == AclPattern::prefixed || allow->pattern == deny->pattern));
        });
    });
}

}  // namespace odradek::kafka::serving
