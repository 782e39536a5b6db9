// Rejects expectations whose labels can never select anything, or that their metric would ignore.
#pragma once

namespace odradek::kafka {

class Decoder;

void check_expectation_labels(Decoder& decoder);

}  // namespace odradek::kafka
