// Does a run come to the same when nothing of it is reckoned? It is run twice more, as it was and
// event by event, and the outcome digests of both (model/check/outcome_digest.h) are compared.
#pragma once

#include <atomic>

#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// Says in the record of a run what it has found. Nothing is done when the run broke.
void check_reckoning(RunRecord& record, RunRequest const& request,
                     std::atomic<bool> const& interrupted);

}  // namespace odradek::cli
