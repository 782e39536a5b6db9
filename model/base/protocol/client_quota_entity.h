// Whose quota it is (KIP-13, KIP-55): a user's, a client id's, or a client id's of a user; or the
// default of those that have none of their own.
#pragma once

#include <compare>
#include <string>
#include <string_view>

namespace odradek::kafka {

// The name of a default, in ZooKeeper and for kafka-configs.
inline constexpr std::string_view default_quota_entity = "<default>";

struct ClientQuotaEntity {
    std::string user;       // Empty: of none.
    std::string client_id;  // Empty: of none.

    bool empty() const { return user.empty() && client_id.empty(); }
    auto operator<=>(ClientQuotaEntity const&) const = default;
};

// As the resource of a configuration: "client-id greedy", "user alice client-id <default>". What
// else is in a name than letters, digits, '.', '_' and '-' is written as in an address, as Kafka
// does it in ZooKeeper.
std::string resource_of(ClientQuotaEntity const& entity);
bool is_quota_resource(std::string_view resource);
ClientQuotaEntity quota_entity_of(std::string_view resource);

// Below /config in ZooKeeper: "users/alice/clients/<default>".
std::string zk_entity_of(ClientQuotaEntity const& entity);
// Empty: it is something else.
ClientQuotaEntity quota_entity_in_zk(std::string_view path);

}  // namespace odradek::kafka
