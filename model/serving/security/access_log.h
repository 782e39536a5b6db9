// The operations that clients have attempted, for the reports of denials and of needed ACLs.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/cluster/result.h"
#include "model/serving/security/authorizer.h"

namespace odradek::kafka::serving {

class AccessLog {
public:
    // Returns the message for the first denial of its kind, and otherwise an empty string.
    // `request` is a phrase such as "Produce of app[0]".
    std::string record(std::string const& principal, AccessCheck const& check,
                       std::string const& request, sim::Instant now);
    void add_notices(kafka::Findings& notices) const;
    // The ACLs that the attempted operations need, except those that another ACL implies.
    std::set<std::vector<std::string>> required_acls() const;

private:
    struct Denial {
        std::string message;
        std::uint64_t count{0};
    };

    std::set<Acl> attempted_;
    std::map<Acl, Denial> denials_;
    std::uint64_t unlisted_denials_{0};
    bool is_incomplete_{false};
};

}  // namespace odradek::kafka::serving
