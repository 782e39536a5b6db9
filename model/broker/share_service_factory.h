// Creates the broker service for share groups, which is implemented in model/broker/share/.
#pragma once

#include <memory>

#include "model/broker/broker_service.h"

namespace odradek::kafka {

std::unique_ptr<BrokerService> make_share_service();

}  // namespace odradek::kafka
