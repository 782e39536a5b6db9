// What `kafka-configs --describe` says of quotas.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/protocol/client_quota_entity.h"
#include "tools/cli/commands/kafka/cluster_view.h"

namespace odradek::cli {

struct DescribedQuotas {
    kafka::ClientQuotaEntity entity;
    std::vector<std::pair<std::string, std::string>> values;  // By name.
};

// Of users, of client ids or of client ids of users: entities of another kind are not told. A name
// that is given must be theirs.
struct WantedQuotas {
    bool users{false};
    bool clients{false};
    std::string user;    // Empty: any.
    std::string client;  // Empty: any.
};
std::vector<DescribedQuotas> describe_quotas(ClusterView const& cluster,
                                             WantedQuotas const& wanted);

// "Quota configs for client-id 'greedy' are producer_byte_rate=1048576.0"
std::string quota_line(DescribedQuotas const& quotas);

}  // namespace odradek::cli
