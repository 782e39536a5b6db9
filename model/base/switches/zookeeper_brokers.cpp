// Switches for brokers in ZooKeeper mode: validation of controller requests, registration and
// shutdown.
#include "model/base/switches/rules/zookeeper_brokers.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_zookeeper_broker_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::control_names_broker_epoch,
        {.name = "control-names-broker-epoch",
         .doc = "Whether a broker validates the broker epoch in requests from the controller.",
         .source = "KIP-380, KAFKA-7235",
         .read_in = "ZkSupport.isBrokerEpochStale",
         .off = "a restarted broker applies requests that were sent to its previous incarnation",
         .on = "the broker rejects a lower broker epoch with STALE_BROKER_EPOCH",
         .judge = "a delayed request stops or deletes a replica"}));
    switches.push_back(row(
        rule::later_broker_epoch_accepted,
        {.name = "later-broker-epoch-accepted",
         .doc = "Whether a broker accepts a controller request with a higher broker epoch than its "
                "own. The controller can see a registration before the broker receives ZooKeeper's "
                "response.",
         .source = "KAFKA-9839",
         .read_in = "ZkSupport.isBrokerEpochStale",
         .off = "the broker rejects any broker epoch other than its own",
         .on = "the broker rejects only a lower broker epoch",
         .judge = "the broker never learns which partitions it leads, because the request is not "
                  "resent"}));
    switches.push_back(row(
        rule::controller_epochs_compared,
        {.name = "controller-epochs-compared",
         .doc = "Whether a broker validates the controller epoch in requests from the controller.",
         .source = "KAFKA-1188",
         .read_in = "ReplicaManager.becomeLeaderOrFollower",
         .off = "the broker applies requests from a deposed controller",
         .on = "the broker rejects a lower controller epoch with STALE_CONTROLLER_EPOCH",
         .judge = "the broker serves stale metadata from the former controller to its clients"}));
    switches.push_back(
        row(rule::stop_replica_names_leader_epoch,
            {.name = "stop-replica-names-leader-epoch",
             .doc = "Whether a broker validates the leader epoch in a StopReplica request.",
             .source = "KIP-570, KAFKA-9539",
             .read_in = "ReplicaManager.stopReplicas",
             .off = "a stale request stops a replica that has since become a follower again",
             .on = "the broker rejects a lower leader epoch with FENCED_LEADER_EPOCH",
             .judge = "the replica stops fetching and never joins the ISR"}));
    switches.push_back(row(
        rule::stop_replica_in_same_epoch,
        {.name = "stop-replica-in-same-epoch",
         .doc = "Whether StopReplica applies in the leader epoch in which the replica was created. "
                "Cancelling a reassignment does not bump the epoch.",
         .source = "KAFKA-13972",
         .read_in = "ReplicaManager.stopReplicas",
         .off = "only a request with a higher leader epoch stops a replica",
         .on = "a request with an equal leader epoch also stops a replica",
         .judge = "the replica stays on disk after the reassignment is cancelled"}));
    switches.push_back(row(
        rule::epoch_taken_with_log,
        {.name = "epoch-taken-with-log",
         .doc = "Whether a broker updates its leader epoch when a ZooKeeper error prevents it from "
                "creating the log.",
         .source = "KAFKA-9769",
         .read_in = "Partition.makeFollower",
         .off = "the broker updates the epoch without creating the log, and rejects later requests "
                "with that epoch",
         .on = "the broker leaves the partition unchanged",
         .judge = "the replica becomes neither leader nor follower"}));
    switches.push_back(row(
        rule::registers_over_former_session,
        {.name = "registers-over-former-session",
         .doc = "Whether a broker replaces the registration znode left by its own expired session.",
         .source = "KAFKA-7165",
         .read_in = "CheckedEphemeral.getAfterNodeExists",
         .off = "the broker keeps the old znode, and loses its registration when ZooKeeper cleans "
                "up the expired session",
         .on = "the broker deletes and recreates the znode",
         .judge = "the broker is running but unknown to the controller"}));
    switches.push_back(
        row(rule::stops_without_zookeeper,
            {.name = "stops-without-zookeeper",
             .doc = "How a broker finds the controller during a controlled shutdown.",
             .source = "KAFKA-9189",
             .read_in = "KafkaServer.controlledShutdown",
             .off = "the broker queries ZooKeeper and waits without a timeout",
             .on = "the broker uses its metadata cache",
             .judge = "a broker cannot shut down while ZooKeeper is unavailable"}));
}

}  // namespace odradek::kafka
