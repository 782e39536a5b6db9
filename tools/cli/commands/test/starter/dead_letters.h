// Adds dead-letter topics, to which programs divert the items that they cannot process, to the
// proposed flows (see flow_proposal.h).
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/test/starter/flow_proposal.h"

namespace odradek::cli {

bool is_dead_letter_topic(std::string const& name);

// `outage` is a probe in which the databases were down. A topic whose ID cannot be located gets a
// remark instead.
void add_dead_letters(std::vector<ProposedFlow>& flows, Probe const& outage, ScenarioDraft& draft);

}  // namespace odradek::cli
