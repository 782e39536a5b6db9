// The part of a finding's name on which different runs of one scenario can agree.
#pragma once

#include <string>

#include "model/cluster/findings/finding.h"

namespace odradek::kafka {

// Empty for a loss, because timing decides which invariant it violates.
std::string stable_name(Finding const& finding);

}  // namespace odradek::kafka
