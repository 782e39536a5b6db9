// Switches for the controller in ZooKeeper mode.
#include "model/base/switches/rules/zk_controller.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

namespace {

void add_failover_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::controller_writes_fenced,
        Fix{
            .name = "controller-writes-fenced",
            .doc = "Whether ZooKeeper rejects writes from a deposed controller.",
            .source = "KAFKA-6082, Kafka 2.1",
            .read_in = "KafkaZkClient.wrapRequestWithControllerEpochCheck",
            .since = {2, 1},
            .off = "a controller that has not noticed the loss of its session overwrites its "
                   "successor's changes",
            .on =
                "each write is conditional on the version of /controller_epoch that the controller "
                "wrote",
            .judge = "leader-has-committed: two brokers lead a partition in turn, and records "
                     "acknowledged by one of them are truncated",
        }));
    switches.push_back(row(
        rule::brokers_told_before_leaders,
        Fix{
            .name = "brokers-told-before-leaders",
            .doc =
                "Whether a new controller sends the list of live brokers before it sends partition "
                "leaders.",
            .source = "KAFKA-4443, Kafka 0.10.2",
            .read_in = "KafkaController.onControllerFailover",
            .since = {0, 10},
            .off = "followers receive LeaderAndIsr before they know the leaders' addresses, and do "
                   "not "
                   "fetch",
            .on = "UpdateMetadata with all live brokers comes before the first LeaderAndIsr",
            .judge = "isr-full is not reached: followers never catch up",
        }));
    switches.push_back(row(
        rule::former_reassignments_forgotten,
        Fix{
            .name = "former-reassignments-forgotten",
            .doc = "Whether a controller clears its in-memory state when it resigns.",
            .source = "KAFKA-5310, Kafka 0.11",
            .read_in = "KafkaController.onControllerResignation",
            .since = {0, 11},
            .off =
                "a re-elected controller repeats reassignments from its previous term, overriding "
                "later ones",
            .on = "the controller clears its state when it resigns",
            .judge = "replicas move back to an outdated assignment",
        }));
}

void add_broker_lifecycle_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::quick_restart_noticed,
        Fix{
            .name = "quick-restart-noticed",
            .doc = "Whether the controller detects a broker that restarts very quickly.",
            .source = "KIP-380, KAFKA-7235, Kafka 2.2",
            .read_in = "KafkaController.processBrokerChange",
            .since = {2, 2},
            .off = "the set of broker ids is unchanged, so the controller sends no LeaderAndIsr "
                   "request to the restarted broker",
            .on = "the controller treats a higher broker epoch as a broker failure followed by a "
                  "startup",
            .judge = "led-when-possible: the restarted broker serves no partitions",
        }));
    switches.push_back(row(
        rule::leaving_broker_told,
        Fix{
            .name = "leaving-broker-told",
            .doc = "Whether a broker in controlled shutdown is notified of the new leaders of its "
                   "partitions.",
            .source = "KAFKA-7482, Kafka 2.1",
            .read_in = "Election.leaderForControlledShutdown",
            .since = {2, 1},
            .off = "the broker keeps acting as leader until it stops, although its followers have "
                   "moved to the new leader",
            .on = "the controller also sends LeaderAndIsr to the broker that is shutting down",
            .judge = "produce.ack.latency: acks=all requests wait on the former leader",
        }));
    switches.push_back(row(
        rule::every_death_told,
        Fix{
            .name = "every-death-told",
            .doc = "Whether the controller notifies brokers when a broker without partitions goes "
                   "offline.",
            .source = "KAFKA-13225, Kafka 3.1",
            .read_in = "KafkaController.onReplicasBecomeOffline",
            .since = {3, 1},
            .off = "metadata responses still list the offline broker",
            .on = "the controller always sends UpdateMetadata",
            .judge = "clients keep sending requests to an offline broker",
        }));
}

void add_partition_control_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::raised_epoch_remembered,
        Fix{
            .name = "raised-epoch-remembered",
            .doc = "Whether clients receive the new leader epoch after a reassignment bumps it.",
            .source = "KAFKA-9212, Kafka 2.4",
            .read_in = "KafkaController.updateLeaderEpoch",
            .since = {2, 4},
            .off =
                "replicas receive the new epoch and clients the old one, so consumers are fenced",
            .on = "the controller updates its cached epoch before it sends any request",
            .judge = "consumers make no progress until the next election",
        }));
    switches.push_back(row(
        rule::isr_written_already_is_success,
        Fix{
            .name = "isr-written-already-is-success",
            .doc =
                "How the controller responds when a leader retries an ISR change that was already "
                "applied.",
            .source = "KAFKA-14144, Kafka 3.3",
            .read_in = "KafkaController.tryProcessAlterPartition",
            .since = {3, 3},
            .off = "the controller returns INVALID_UPDATE_VERSION, so after a lost response the "
                   "leader "
                   "never learns the new partition epoch",
            .on = "the controller repeats the successful response",
            .judge = "isr-full is not reached: the ISR cannot change until the next election",
        }));
}

}  // namespace

void add_zk_controller_switches(std::vector<Switch>& switches)
{
    add_failover_switches(switches);
    add_broker_lifecycle_switches(switches);
    add_partition_control_switches(switches);
}

}  // namespace odradek::kafka
