// Switches of what the controller decides: registration, elections, ISR changes, reassignment.
#include "model/base/switches/rules/controller.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

namespace {

void add_isr_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::partition_epoch_compare_and_set,
        Fix{
            .name = "partition-epoch-compare-and-set",
            .doc = "Whether an ISR change must be based on the current partition epoch.",
            .source = "KIP-497, Kafka 2.7",
            .read_in = "ReplicationControlManager.validateAlterPartitionData",
            .since = {2, 7},
            .off = "the controller accepts an ISR change with a stale partition epoch",
            .on = "the controller rejects a stale partition epoch with INVALID_UPDATE_VERSION",
            .judge =
                "leader-has-committed or isr-members-alive: a delayed AlterPartition request adds "
                "a replica back to the ISR just after it was removed",
        }));
    switches.push_back(row(
        rule::newer_epochs_mean_not_controller,
        Fix{
            .name = "newer-epochs-mean-not-controller",
            .doc =
                "How a controller responds to an AlterPartition request with newer epochs than its "
                "own metadata.",
            .source = "KAFKA-14154, Kafka 3.3",
            .read_in = "ReplicationControlManager.validateAlterPartitionData",
            .since = {3, 3},
            .off =
                "a deposed controller returns FENCED_LEADER_EPOCH, and the leader does not retry",
            .on =
                "the controller returns NOT_CONTROLLER, and the leader looks up the new controller",
            .judge = "isr-full is not reached: the ISR never changes again",
        }));
    switches.push_back(row(
        rule::isr_members_active,
        Fix{
            .name = "isr-members-active",
            .doc =
                "Whether the controller adds a broker that is fenced or shutting down to an ISR.",
            .source = "KIP-841, Kafka 3.3",
            .read_in = "ReplicationControlManager.ineligibleReplicasForIsr",
            .since = {3, 3},
            .off = "the controller accepts a replica that is fenced or shutting down",
            .on = "the controller rejects the change with INELIGIBLE_REPLICA",
            .judge = "isr-members-alive: an offline replica blocks the high watermark",
        }));
    switches.push_back(row(
        rule::isr_member_epochs,
        Fix{
            .name = "isr-member-epochs",
            .doc = "Whether the controller validates the broker epoch of each proposed ISR member.",
            .source = "KIP-903, Kafka 3.5",
            .read_in = "ReplicationControlManager.ineligibleReplicasForIsr",
            .since = {3, 5},
            .off =
                "a broker that restarted without its log is mistaken for its previous incarnation",
            .on = "the controller rejects a mismatched broker epoch with INELIGIBLE_REPLICA",
            .judge =
                "leader-has-committed, after the next election: a delayed AlterPartition request "
                "adds a replica that has lost its records to the ISR",
        }));
    switches.push_back(row(
        rule::no_epoch_bump_on_shrink,
        Fix{
            .name = "no-epoch-bump-on-shrink",
            .doc = "Whether the leader epoch stays the same when the ISR shrinks.",
            .source = "KAFKA-15021, Kafka 3.6 (metadata.version 3.6-IV0)",
            .read_in = "PartitionChangeBuilder.triggerLeaderEpochBumpForIsrShrinkIfNeeded",
            .since = {3, 6},
            .off = "every ISR shrink bumps the leader epoch, so followers and clients must refresh "
                   "their metadata",
            .on = "only a leader change or the removal of a replica bumps the leader epoch",
            .judge =
                "produce.ack.latency: after each ISR shrink, writes wait while fenced followers "
                "and clients refresh their metadata",
        }));
}

void add_election_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::last_known_leader_must_be_acceptable,
        Fix{
            .name = "last-known-leader-must-be-acceptable",
            .doc = "Whether the last known leader must be alive to be elected.",
            .source = "KAFKA-19522, Kafka 4.1",
            .read_in = "PartitionChangeBuilder.canElectLastKnownLeader",
            .since = {4, 1},
            .off =
                "if the ISR and ELR are empty, the last known leader is elected even while it is "
                "fenced",
            .on = "the last known leader is elected only after it is unfenced",
            .judge = "elected-leader-alive: the elected leader cannot serve requests",
        }));
    switches.push_back(row(
        rule::unclean_shutdown_detected,
        Fix{
            .name = "unclean-shutdown-detected",
            .doc = "Whether a broker is removed from the eligible leader replicas (ELR) after an "
                   "unclean shutdown.",
            .source = "KIP-966, KAFKA-18635, Kafka 4.0",
            .read_in = "ClusterControlManager.registerBroker",
            .since = {4, 0},
            .off = "a broker that lost unflushed records stays eligible",
            .on = "a broker is removed from the ISR and ELR unless its registration shows that its "
                  "previous broker epoch ended in a clean shutdown",
            .judge =
                "elr-holds-committed: a replica that lacks committed records can become leader",
        }));
    switches.push_back(row(
        rule::former_life_leaves_isr,
        Fix{
            .name = "former-life-leaves-isr",
            .doc =
                "Whether a restarted broker is removed from the ISRs that its previous incarnation "
                "was in.",
            .source = "KAFKA-18106, Kafka 4.0",
            .read_in = "ReplicationControlManager.handleBrokerShutdown",
            .since = {4, 0},
            .off = "a broker that restarts within its session keeps its ISR memberships and "
                   "leaderships, even if it lost records",
            .on = "the new registration removes the broker's ISR memberships and leaderships, as "
                  "fencing would",
            .judge = "leader-has-committed: the broker is leader although it has lost records",
        }));
    switches.push_back(row(
        rule::reassignment_complete_all_targets,
        Fix{
            .name = "reassignment-complete-all-targets",
            .doc = "When a reassignment is complete.",
            .source = "KAFKA-15665, Kafka 3.8",
            .read_in = "PartitionReassignmentReplicas.maybeCompleteReassignment",
            .since = {3, 8},
            .off = "a reassignment completes when all added replicas are in sync",
            .on = "a reassignment completes when all target replicas are in sync; "
                  "reassignment-waits-for-added-only relaxes this",
            .judge =
                "reassignment-keeps-copies: replicas are removed while target replicas are still "
                "lagging",
        }));
}

void add_life_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::one_broker_fenced_per_event,
        Fix{
            .name = "one-broker-fenced-per-event",
            .doc = "How the controller fences brokers whose sessions expire at the same time.",
            .source = "KAFKA-13173, Kafka 3.0",
            .read_in = "ReplicationControlManager.maybeFenceOneStaleBroker",
            .since = {3, 0},
            .off = "the controller fences them in one event, and computes each ISR change from the "
                   "original ISR",
            .on = "the controller fences them one at a time, and computes each ISR change from the "
                  "result of the previous one",
            .judge =
                "isr-members-alive, elected-leader-alive: a fenced broker is added back to an ISR "
                "or becomes leader",
        }));
    switches.push_back(row(
        rule::same_incarnation_keeps_epoch,
        Fix{
            .name = "same-incarnation-keeps-epoch",
            .doc =
                "Whether a broker that registers again without restarting keeps its broker epoch.",
            .source = "KAFKA-16952, Kafka 3.9",
            .read_in = "ClusterControlManager.registerBroker",
            .since = {3, 9},
            .off = "each registration gets a new broker epoch",
            .on = "a registration with the same incarnation id keeps its broker epoch",
            .judge = "incarnation-keeps-epoch: one incarnation has two broker epochs",
        }));
    switches.push_back(
        row(rule::unfence_at_own_registration,
            Fix{
                .name = "unfence-at-own-registration",
                .doc = "How far a broker must have read the metadata log to be unfenced.",
                .source = "KAFKA-13959, Kafka 3.3",
                .read_in = "BrokerHeartbeatManager.calculateNextBrokerState",
                .since = {3, 3},
                .off = "the broker must reach the last committed offset, which advances every 500 "
                       "ms in an "
                       "idle cluster",
                .on = "the broker must reach its own registration record",
                .judge = "isr-full is not reached: a broker with a slow link is never unfenced",
            }));
}

}  // namespace

void add_controller_switches(std::vector<Switch>& switches)
{
    add_isr_switches(switches);
    add_election_switches(switches);
    add_life_switches(switches);
}

}  // namespace odradek::kafka
