// The outcomes of scripted clients' calls, and the notices for those that their steps do not
// expect.
#pragma once

#include <optional>

#include "model/client/scripted/scripted_client.h"
#include "model/cluster/actions/sequencer.h"
#include "model/cluster/findings/finding_list.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

inline constexpr char const* call_failed_notice = "call-failed";

// Null while the client has not received the call. If its process has died since, that ends the
// call.
CallOutcome const* outcome_of_call(Situation const& cluster, NodeId client, CallId id);

void add_call_notices(TimelineState const& steps, Situation const& cluster, Findings& notices);

}  // namespace odradek::kafka
