// Access control entries and the filters that select them. Source: AclBinding, AclBindingFilter.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/sections/security.h"

namespace odradek::kafka::serving {

// These two enums have the values of the wire protocol.
enum class AclPattern : std::uint8_t { unknown, any, match, literal, prefixed };
enum class AclPermission : std::uint8_t { unknown, any, deny, allow };

inline constexpr std::string_view cluster_resource_name = "kafka-cluster";

struct Acl {
    AclResource resource{};
    std::string name{};
    AclPattern pattern{};
    std::string principal{};
    std::string host{};
    AclOperation operation{};
    AclPermission permission{};

    auto operator<=>(Acl const&) const = default;

    bool covers(std::string_view resource_name) const;
};

struct AclFilter {
    AclResource resource{};
    std::optional<std::string> name;
    AclPattern pattern{};
    std::optional<std::string> principal;
    std::optional<std::string> host;
    AclOperation operation{};
    AclPermission permission{};

    bool matches(Acl const& acl) const;
};

std::vector<Acl> acls_of(AclSpec const& spec);

std::string_view to_string(AclOperation operation);  // As kafka-acls takes it: "DescribeConfigs".
// "Write on topic orders"
std::string describe_access(AclOperation operation, AclResource resource, std::string_view name);
// The arguments of `kafka-acls --add`.
std::vector<std::string> kafka_acls_arguments(Acl const& acl);

}  // namespace odradek::kafka::serving
