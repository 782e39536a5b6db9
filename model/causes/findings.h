// The findings of a run, with their causes.
#pragma once

#include <string>
#include <vector>

#include "model/causes/cause.h"
#include "model/causes/same_finding.h"
#include "model/cluster/findings/finding_list.h"

namespace odradek::kafka::explain {

// Null if none of them explains the finding.
Attribution const* attribution_of(Finding const& finding,
                                  std::vector<Attribution> const& attributions);

// Repeats each finding once for each of its causes, and once more if a part of it has none. A copy
// is allowed if its own cause is.
Findings split_by_cause(Findings const& findings);

void set_cause(Finding& finding, Cause cause);
void set_attribution(Finding& finding, Attribution found);

}  // namespace odradek::kafka::explain
