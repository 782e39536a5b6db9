// Decides when each server of a rolling restart with "policy": "strimzi" may be restarted.
// Source: Strimzi's KafkaRoller, KafkaAvailability and KafkaQuorumCheck.
//
// Unlike Strimzi: the checks read the controller's state directly instead of using an admin client.
#pragma once

#include <string>

#include "model/cluster/actions/simulated/context.h"
#include "model/cluster/faults/process_states.h"
#include "model/cluster/steps/restarts.h"

namespace odradek::kafka {

struct StrimziRoller {
    ActionContext const& context;
    ProcessStates const& states;
    Restarts::Round& round;

    // Makes the next attempt that is due. True: the first of `round.left` may be restarted now.
    bool select_next();
    // Whether the restarted server is ready. A timeout fails the reconciliation.
    bool await_readiness();

private:
    bool is_ready(NodeId node) const;
    bool is_stuck(NodeId node) const;
    bool recovers_logs(NodeId node) const;
    void abort_at_stuck_pod(NodeId node);
    bool plan_attempts();
    std::string obstacle(Restarts::Attempt const& attempt) const;  // Empty: none.
    void retry(Restarts::Attempt attempt, std::string const& reason);
    void fail_reconciliation();
    void trace(std::string line) const;
};

}  // namespace odradek::kafka
