// Decides what one client may do. Source: StandardAuthorizerData, Authorizer.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "model/serving/security/security_state.h"

namespace odradek::kafka::serving {

enum class AclDecision : std::uint8_t { allowed, no_acl, denied };

struct AccessCheck {
    AclOperation operation{};
    AclResource resource{};
    std::string name;
    AclDecision decision{};
};

// Each request carries an Authorizer with the ACLs from the time when it left the client.
struct Authorizer {
    std::shared_ptr<SecurityState const> state;
    std::string user;
    std::string host;

    std::string principal() const { return "User:" + user; }
    AclDecision decide(AclOperation operation, AclResource resource, std::string_view name) const;
    bool may_write_any_topic() const;
    // False if no decision can deny or be reported.
    bool is_consulted() const { return state->spec.has_authorizer || state->spec.print_acls; }
    bool is_unrestricted() const;  // The cluster has no authorizer, or this is a super user.

private:
    bool applies_to_client(Acl const& acl) const;
};

}  // namespace odradek::kafka::serving
