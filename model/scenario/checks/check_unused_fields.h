// Warns about workload fields that cannot affect the run.
#pragma once

namespace odradek::kafka {

class Decoder;

// Default values cause no warning, because a saved scenario lists them.
void check_unused_fields(Decoder& decoder);

}  // namespace odradek::kafka
