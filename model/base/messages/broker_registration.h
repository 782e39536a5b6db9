// BrokerRegistration (API key 62; KIP-631). A new incarnation of a broker makes itself known and
// gets the broker epoch that names this life of it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/metadata/records.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/record/record.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct BrokerRegistrationResponse {
    Error error{Error::none};
    BrokerEpoch broker_epoch{no_broker_epoch};
    std::string message{};

    bool operator==(BrokerRegistrationResponse const&) const = default;
};
DESCRIBE(BrokerRegistrationResponse, error, broker_epoch, message)

struct BrokerRegistrationRequest {
    using Response = BrokerRegistrationResponse;
    static constexpr int api_key = 62;

    BrokerId broker{no_broker};
    std::uint64_t incarnation{0};
    sim::NodeId node;
    std::string rack;
    BrokerEpoch previous_broker_epoch{
        no_broker_epoch};      // From the clean-shutdown file; -1 when there was none.
    std::string cluster_id{};  // Empty: it does not say, and is not asked.
    std::vector<DirectoryId> log_dirs{};
    std::vector<SupportedFeature> features{};
    bool migrating_zk_broker{false};  // It is in ZooKeeper mode still (KIP-866).

    bool operator==(BrokerRegistrationRequest const&) const = default;
};
template <class Visit>
void describe_fields(BrokerRegistrationRequest const& request, Visit&& visit)
{
    visit("broker", request.broker);
    visit("incarnation", request.incarnation);
    visit("node", request.node);
    visit("rack", request.rack);
    visit("previous_broker_epoch", request.previous_broker_epoch);
    visit("cluster_id", request.cluster_id);
    visit("log_dirs", request.log_dirs);
    visit("features", request.features);
    if (request.migrating_zk_broker)
        visit("migrating_zk_broker", request.migrating_zk_broker);
}
constexpr char const* describe_name(BrokerRegistrationRequest const*)
{
    return "BrokerRegistrationRequest";
}

}  // namespace odradek::kafka
