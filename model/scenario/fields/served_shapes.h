// The parts of listeners and brokers that only real clients see.
#pragma once

#include "model/scenario/field.h"

namespace odradek::kafka {

extern Shape const listener_sasl_shape;
extern Shape const listener_tls_shape;
extern Shape const reported_broker_shape;
extern FieldType const cluster_id_type;

}  // namespace odradek::kafka
