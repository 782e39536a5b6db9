// Decides when a broker's port is open to external clients.
#pragma once

#include "model/kafka/broker/broker.h"

namespace odradek::kafka::wire {

// In ZooKeeper mode a broker registers after it has loaded its logs, and may have to wait until its
// previous session has expired.
inline bool accepts_clients(Broker const& broker)
{
    return broker.serves() && (!broker.config().zookeeper || broker.epoch() != no_broker_epoch);
}

}  // namespace odradek::kafka::wire
