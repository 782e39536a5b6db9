// Reports the parts of conditions that cannot match in their scenario.
#pragma once

namespace odradek::kafka {

class Decoder;

void check_conditions(Decoder& decoder);

}  // namespace odradek::kafka
