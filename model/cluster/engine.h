// Forward declaration of the cluster's engine. model/cluster/process.h has the complete type.
#pragma once

#include "sim/id.h"

namespace odradek::sim {
template <class Model>
class Engine;
}  // namespace odradek::sim

namespace odradek::kafka {

using sim::HostId;
using sim::NodeId;

struct KafkaModel;
using Engine = sim::Engine<KafkaModel>;

}  // namespace odradek::kafka
