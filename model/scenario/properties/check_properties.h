// Rejects entries of `expect.never` with an ambiguous name.
#pragma once

namespace odradek::kafka {

class Decoder;

void check_properties(Decoder& decoder);

}  // namespace odradek::kafka
