#include "model/serving/security/access_log.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/trace/one_line.h"

namespace odradek::kafka::serving {

std::string AccessLog::record(std::string const& principal, AccessCheck const& check,
                              std::string const& request, sim::Instant now)
{
    constexpr std::size_t max_listed_denials = 20;
    Acl acl{check.resource,  check.name,          AclPattern::literal, principal, "*",
            check.operation, AclPermission::allow};
    if (attempted_.size() < SecurityState::max_acls)
        attempted_.insert(acl);
    else
        is_incomplete_ = is_incomplete_ || !attempted_.contains(acl);
    if (check.decision == AclDecision::allowed)
        return {};
    if (denials_.size() == max_listed_denials && !denials_.contains(acl)) {
        ++unlisted_denials_;
        return {};
    }
    Denial& denial = denials_[std::move(acl)];
    if (denial.count++ != 0)
        return {};
    std::string const access = describe_access(check.operation, check.resource, check.name);
    return denial.message = sim::one_line(fmt::format(
               "{} was denied at {}, because {} ACL {} {} {}", request, sim::to_string(now),
               check.decision == AclDecision::denied ? "an" : "no",
               check.decision == AclDecision::denied ? "denies" : "allows", principal, access));
}

void AccessLog::add_notices(kafka::Findings& notices) const
{
    for (auto const& [acl, denial] : denials_)
        notices.push_back(kafka::Finding::note(
            "access-denied",
            sim::one_line(acl.principal + " " +
                          describe_access(acl.operation, acl.resource, acl.name)),
            denial.count == 1 ? denial.message
                              : fmt::format("{} ({} times)", denial.message, denial.count)));
    if (unlisted_denials_ != 0)
        notices.push_back(kafka::Finding::note(
            "access-denied", "",
            fmt::format("{} further denials are not listed; --print-acls lists the "
                        "ACLs that the clients needed",
                        unlisted_denials_)));
    if (is_incomplete_)
        notices.push_back(kafka::Finding::note(
            "acls-not-listed", "",
            fmt::format("the clients needed more than {} ACLs, so no list of them "
                        "is complete; use prefixed ACLs",
                        SecurityState::max_acls)));
}

std::set<std::vector<std::string>> AccessLog::required_acls() const
{
    using enum AclOperation;
    std::set<std::string> writers;
    for (Acl const& acl : attempted_)
        if (acl.resource == AclResource::topic && acl.operation == write)
            writers.insert(acl.principal);
    auto const is_implied = [&](Acl acl) {
        auto const has = [&](AclOperation other) {
            acl.operation = other;
            return attempted_.contains(acl);
        };
        if (acl.operation == describe)
            return has(read) || has(write) || has(remove) || has(alter);
        if (acl.operation == describe_configs)
            return has(alter_configs);
        return acl.operation == idempotent_write && writers.contains(acl.principal);
    };
    std::set<std::vector<std::string>> commands;
    for (Acl const& acl : attempted_)
        if (!is_implied(acl))
            commands.insert(kafka_acls_arguments(acl));
    return commands;
}

}  // namespace odradek::kafka::serving
