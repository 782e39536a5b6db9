// Decides when each server of a rolling restart with "policy": "strimzi" may be restarted.
// Source: Strimzi's KafkaRoller, KafkaAvailability and KafkaQuorumCheck.
//
// Unlike Strimzi: the checks read the controller's state directly instead of using an admin client.
//
// The rules:
// - ZooKeeper servers go first, then controllers (including combined nodes), then brokers. In each
//   group, unready servers come first, and the leader or active controller last.
// - A server is ready readinessDelay after its start, and a broker only when it is RUNNING.
//   Readiness is probed every 100 ms.
// - A broker waits while one of its partitions has fewer than min.insync.replicas other in-sync
//   replicas, unless the partition has at most that many replicas.
// - A controller waits until the other voters that caught up within the quorum's fetch timeout form
//   a majority. With two voters, one suffices; with one, none.
// - A server gets 10 attempts, with delays that double from 250 ms, while others may go ahead. Each
//   waits up to 5 minutes for an unready server. The tenth applies only the min-ISR and quorum
//   rules. A broker in RECOVERY is never restarted.
// - A target in the supervisor's back-off is restarted without any check, and any other broker or
//   controller in back-off fails the reconciliation. Without newRevision, such a target fails it,
//   and other servers are not examined.
// - Ten failed attempts, or a server that is unready 5 minutes after its restart, fail the
//   reconciliation. The roll resumes at the next interval, once all restarted servers are ready.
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
