// Creates the broker service for share groups, which is implemented in model/kafka/broker/share/.
#pragma once

#include <memory>

#include "model/kafka/broker/broker_service.h"

namespace odradek::kafka {

std::unique_ptr<BrokerService> make_share_service();

}  // namespace odradek::kafka
