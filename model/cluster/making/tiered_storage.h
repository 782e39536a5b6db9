// Creates the parts of tiered storage, for scenarios that use it.
#pragma once

#include <memory>

#include "model/base/process/extension_process.h"
#include "model/kafka/broker/broker_service.h"

namespace odradek::kafka {

struct Scenario;

// The store is the last process, after the admin client.
NodeId remote_store_node(Scenario const& scenario);
std::unique_ptr<ExtensionProcess> make_remote_store(Scenario const& scenario);
std::unique_ptr<BrokerService> make_tiered_service(Scenario const& scenario,
                                                   BrokerConfig const& config);

}  // namespace odradek::kafka
