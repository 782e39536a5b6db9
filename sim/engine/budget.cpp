#include "sim/engine/budget.h"

namespace odradek::sim {

}  // namespace odradek::sim
