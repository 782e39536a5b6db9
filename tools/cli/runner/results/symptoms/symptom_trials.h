// Tests the settings that the first lines of a symptom name, by repeating the run with other
// values.
//
// A timeout that began the episodes is only raised. A value helps if the episodes of that kind
// shrink by a quarter, and is a remedy if nothing else gets worse.
#pragma once

#include "tools/cli/runner/results/symptoms/symptoms.h"

namespace odradek::cli {

// Appends the result of each test to its line. `request` is that of `record`.
void test_named_settings(SymptomAnswer& answer, RunRecord const& record, RunRequest const& request,
                         Watch& watch);

}  // namespace odradek::cli
