// The JSON result and the library have always listed some measured findings as notices. Programs
// rely on those names, so they remain as a view of the balance.
#pragma once

#include "model/cluster/result.h"

namespace odradek::cli {

// The run's own notices, in their order, followed by those of the view.
kafka::Findings notices_with_views(kafka::RunResult const& result);

}  // namespace odradek::cli
