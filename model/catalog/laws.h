// What no run may contradict: each law is declared here, once. A judge in model/check/ looks
// whether it holds, and names it: law("hw-monotonic"). Scenarios expect or forgive it by that name.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string_view>

#include "sim/property.h"

namespace odradek::kafka {

struct Law {
    enum class Seen : std::uint8_t {
        inside,      // In what servers do and know.
        by_clients,  // In what clients are told and given: an anomaly, and its name says which.
    };
    enum class Judged : std::uint8_t {
        always,
        on_request,    // An application may want it, and Kafka does not promise it.
        in_histories,  // Of clients only (model/check/history/), not while a cluster runs.
    };

    std::string_view name;
    std::string_view sentence;
    std::string_view counts{"time"};  // What there is one of, or many, when it is broken.
    Seen seen{Seen::inside};
    sim::PropertyKind kind{sim::PropertyKind::always};
    Judged judged{Judged::always};
    // What is said of it where a history of clients has broken it.
    std::string_view broken{};

    constexpr bool is_judged_in_runs() const
    {
        return judged == Judged::always || judged == Judged::on_request;
    }
};

inline constexpr Law laws[] = {
    // -- Replication
    {.name = "leader-epoch-unique",
     .sentence = "a partition has at most one leader in each leader epoch"},
    {.name = "isr-contains-leader",
     .sentence = "the leader is in its ISR, and the ISR is among the replicas"},
    {.name = "hw-monotonic", .sentence = "a leader's high watermark never goes back"},
    {.name = "committed-prefix-agree",
     .sentence = "the logs of two replicas agree below the lower of their high watermarks",
     .counts = "record"},
    {.name = "leader-has-committed",
     .sentence = "every later leader has what was acknowledged with acks=all (clean elections)",
     .counts = "record"},
    {.name = "replicas-identical-after-settle",
     .sentence = "when everything is healed, the replicas of a partition are equal",
     .kind = sim::PropertyKind::eventually},
    // -- Registrations of brokers and partitions
    {.name = "elr-holds-committed",
     .sentence = "every eligible leader replica has every committed record"},
    {.name = "isr-elr-disjoint", .sentence = "no replica is in ISR and ELR at once"},
    {.name = "elr-keeps-minimum",
     .sentence = "ISR and ELR together do not fall below min.insync.replicas, unless a broker was "
                 "shut down uncleanly"},
    {.name = "elected-leader-alive", .sentence = "no fenced broker is elected leader"},
    {.name = "isr-members-alive", .sentence = "no fenced broker joins an ISR"},
    {.name = "reassignment-keeps-copies",
     .sentence = "a reassignment completes only when its added replicas are in sync; before 4.3, "
                 "or if it lowers the replication factor, all target replicas"},
    {.name = "incarnation-keeps-epoch",
     .sentence = "a broker keeps its broker epoch as long as its process lives"},
    // -- The metadata quorum
    {.name = "controller-unique-per-epoch",
     .sentence = "the metadata quorum has at most one leader in each epoch"},
    {.name = "vote-once-per-epoch",
     .sentence = "a voter votes for one candidate in an epoch, even if it restarts meanwhile"},
    {.name = "quorum-epoch-monotonic",
     .sentence = "the epoch that a node of the quorum is in never goes back"},
    {.name = "metadata-log-agree", .sentence = "metadata logs agree below their high watermarks"},
    {.name = "metadata-committed-kept",
     .sentence = "every later leader of the quorum has what was committed, and no node cuts it off",
     .counts = "record"},
    {.name = "metadata-hw-monotonic",
     .sentence = "the high watermark of a metadata log never goes back while its node is up"},
    {.name = "majority-reached-hw",
     .sentence = "what a leader of the quorum calls committed is in the logs of a majority of the "
                 "voters"},
    {.name = "snapshot-at-log-start",
     .sentence = "what is before the start of a metadata log is in a snapshot"},
    {.name = "leader-never-loads-snapshot",
     .sentence = "a leader of the quorum never loads a snapshot of another node"},
    {.name = "deposed-leader-steps-down",
     .sentence = "a leader of the quorum that hears from no majority stops appending soon after "
                 "another one was elected"},
    {.name = "lone-voter-keeps-leading",
     .sentence = "the only voter of a quorum does not resign because it hears from nobody"},
    {.name = "healthy-leader-not-deposed",
     .sentence = "a leader that a majority follows is not deposed by a candidate that no majority "
                 "would have elected"},
    {.name = "quorum-led-after-settle",
     .sentence = "when everything is healed, the metadata quorum has a leader that commits",
     .kind = sim::PropertyKind::eventually},
    // -- A ZooKeeper ensemble
    {.name = "znodes-one-order",
     .sentence = "the servers of a ZooKeeper ensemble take the same steps in the same order"},
    {.name = "znodes-committed-kept",
     .sentence = "every later leader of a ZooKeeper ensemble has what a majority had acknowledged"},
    {.name = "znodes-never-older",
     .sentence = "a client of ZooKeeper never reads znodes older than it has seen"},
    {.name = "session-takes-ephemerals",
     .sentence = "a ZooKeeper session's ephemeral znodes go with it"},
    // -- Metadata
    {.name = "broker-epoch-monotonic",
     .sentence = "a broker that restarts gets a higher broker epoch than it had"},
    {.name = "metadata-image-agree",
     .sentence = "at one offset of the metadata log every node has the same metadata, and they are "
                 "what the log says"},
    {.name = "metadata-followed",
     .sentence = "when everything is healed, every node gets the metadata that are committed",
     .kind = sim::PropertyKind::eventually},
    {.name = "led-when-possible",
     .sentence = "when everything is healed, no partition is without a leader while a replica of "
                 "its ISR is running",
     .kind = sim::PropertyKind::eventually},
    // -- A cluster with ZooKeeper
    {.name = "controller-epoch-once",
     .sentence = "with ZooKeeper, each controller epoch belongs to one broker"},
    {.name = "deposed-controller-fenced",
     .sentence = "with ZooKeeper, a controller changes no partition after another was elected"},
    {.name = "partition-state-forward",
     .sentence = "the leader epoch that ZooKeeper has of a partition never goes back"},
    {.name = "metadata-cache-agrees",
     .sentence = "when everything is healed, each broker knows the leaders that ZooKeeper has",
     .kind = sim::PropertyKind::eventually},
    {.name = "deleted-topic-gone",
     .sentence = "when everything is healed, a topic whose deletion ZooKeeper was told is gone",
     .kind = sim::PropertyKind::eventually},
    // -- On the way from ZooKeeper to KRaft
    {.name = "log-before-zookeeper",
     .sentence = "as long as metadata are kept twice, ZooKeeper is told nothing that is not "
                 "committed in the metadata log"},
    {.name = "zookeeper-agrees-with-log",
     .sentence = "as long as metadata are kept twice and everything is healed, ZooKeeper has what "
                 "the metadata log says",
     .kind = sim::PropertyKind::eventually},
    // -- The ISR and what is committed
    {.name = "isr-has-committed",
     .sentence = "every replica in the controller's ISR has every record below the furthest high "
                 "watermark of any leader"},
    {.name = "isr-within-maximal",
     .sentence = "a leader's high watermark waits for every replica in the controller's ISR"},
    {.name = "offset-epoch-unique", .sentence = "an offset is given once in a leader epoch"},
    {.name = "log-offsets-ordered", .sentence = "log start <= high watermark <= log end"},
    {.name = "uncommitted-read",
     .sentence = "every later leader has what a client has read (clean elections)",
     .seen = Law::Seen::by_clients},
    {.name = "hw-regress",
     .sentence = "a new leader never tells clients an earlier end of the log than they know",
     .seen = Law::Seen::by_clients},
    // -- What clients sent and read
    {.name = "lost-write",
     .sentence = "no acknowledged record below the highest offset that was read is missing",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "it was acknowledged, others behind it in the log were read, and it never was"},
    {.name = "unseen",
     .sentence = "every acknowledged record can be read at the end",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .kind = sim::PropertyKind::eventually,
     .broken = "it was acknowledged, and nobody had read it when the history ended"},
    {.name = "duplicate",
     .sentence = "a record that was sent once is at one offset only",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "one message is in the log more than once"},
    {.name = "inconsistent-offsets",
     .sentence = "an offset holds the same record for ever",
     .counts = "offset",
     .seen = Law::Seen::by_clients,
     .broken = "one offset has held different messages"},
    {.name = "phantom-read",
     .sentence = "every record that is read was sent, and its send had not failed for certain",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "it was read, and nobody has sent it"},
    {.name = "nonmonotonic-send",
     .sentence = "acknowledged records of a producer are stored in the order they were sent",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a process sent it later, and the log has it earlier"},
    {.name = "sequences-contiguous",
     .sentence = "a producer's sequence numbers have no gap in a partition"},
    {.name = "fetch-session-agrees",
     .sentence = "a fetch in a session returns what a full fetch would return"},
    {.name = "client-quota-held",
     .sentence = "a broker takes and gives no more than a client's quota, but for a burst"},
    // -- Storage
    {.name = "flushed-kept", .sentence = "a recovered log has everything that had been flushed"},
    {.name = "recovery-point-durable",
     .sentence = "everything before a log's recovery point is on its disk"},
    {.name = "retention-not-early",
     .sentence = "retention deletes nothing that is younger than retention.ms"},
    {.name = "retention-below-hw", .sentence = "retention deletes only what is committed"},
    {.name = "indexes-agree", .sentence = "every entry of an index agrees with the log"},
    {.name = "leader-epochs-recovered",
     .sentence = "a recovered log knows where the leader epoch of each of its records began"},
    {.name = "nothing-behind-failed-append",
     .sentence = "a log appends nothing more after its disk has refused an append"},
    {.name = "compaction-keeps-latest",
     .sentence = "compaction keeps the latest committed record of each key, and the order"},
    {.name = "compaction-below-high-watermark",
     .sentence = "compaction looks only at what is committed"},
    {.name = "compaction-keeps-markers",
     .sentence = "compaction keeps a transaction's marker as long as any of its records, and "
                 "delete.retention.ms longer"},
    {.name = "compaction-drops-empty",
     .sentence = "of the batches without a record, compaction keeps the last of each producer"},
    {.name = "recovered-was-written",
     .sentence = "a recovered log has only what was written to it"},
    {.name = "offsets-contiguous",
     .sentence = "a recovered log has no gaps, except where it was compacted"},
    {.name = "log-start-asked",
     .sentence = "a log starts no later than DeleteRecords or retention made it start"},
    {.name = "deleted-stays-deleted",
     .sentence = "records that were deleted on request do not come back",
     .counts = "record"},
    // -- Transactions
    {.name = "G1a",
     .sentence = "read_committed consumers are given no record of an aborted transaction",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "it was read, although the operation that sent it had failed for certain"},
    {.name = "precommitted-read",
     .sentence = "read_committed consumers are given no record before its application asks for "
                 "the commit",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a transaction has read what it had itself yet to commit"},
    {.name = "txn-atomic",
     .sentence = "a transaction is visible in whole or not at all",
     .counts = "record"},
    {.name = "zombie-never-commits",
     .sentence = "a producer commits nothing after another one has taken its transactional id"},
    {.name = "hanging-transaction",
     .sentence = "every transaction that is open in a partition is known to a coordinator that "
                 "will end it",
     .kind = sim::PropertyKind::eventually},
    {.name = "one-open-transaction",
     .sentence = "a producer has one transaction open in a partition, in one epoch, and no older "
                 "epoch ends it"},
    {.name = "coordinator-agrees-with-log",
     .sentence = "what a transaction coordinator knows is what its log says"},
    {.name = "lso-le-hw", .sentence = "the last stable offset is not above the high watermark"},
    {.name = "fenced-is-told", .sentence = "a producer that its coordinator has fenced is told so"},
    {.name = "fenced-for-a-reason",
     .sentence = "a producer that is told that it is fenced has lost its transactional id"},
    {.name = "epochs-not-wasted",
     .sentence = "a producer's epochs are used one after the other, without gaps"},
    {.name = "coordinator-epoch-regress",
     .sentence = "a transaction marker is not of an earlier coordinator than the marker before it"},
    // -- Groups
    {.name = "group-single-owner",
     .sentence = "a partition has one owner in each generation of a group"},
    {.name = "committed-offset-monotonic",
     .sentence = "the committed offsets of a group do not go back"},
    {.name = "lost-processing",
     .sentence = "at least once and exactly once: every record that is committed was processed",
     .counts = "record",
     .seen = Law::Seen::by_clients},
    {.name = "double-processing",
     .sentence = "at most once and exactly once: no record is processed twice",
     .counts = "record",
     .seen = Law::Seen::by_clients},
    {.name = "group-owns-all",
     .sentence = "every partition of a stable group has an owner",
     .kind = sim::PropertyKind::eventually},
    {.name = "offset-retention-kept",
     .sentence = "a committed offset is kept while it may be needed"},
    {.name = "group-rebalance-ends",
     .sentence = "a rebalance ends when all members of the group are there",
     .kind = sim::PropertyKind::eventually},
    {.name = "group-agrees-with-log",
     .sentence = "what a group coordinator knows is what its log says"},
    {.name = "group-moves-few",
     .sentence = "an assignment moves no more partitions than balance needs",
     .counts = "partition"},
    {.name = "poll-skip",
     .sentence = "a consumer's next poll begins where the last one ended",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a process left messages out between two of its operations"},
    {.name = "int-poll-skip",
     .sentence = "the records of one poll have none missing between them",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "the polls of one operation left messages out"},
    {.name = "nonmonotonic-poll",
     .sentence = "a consumer's next poll does not go back",
     .counts = "offset",
     .seen = Law::Seen::by_clients,
     .broken = "a process went back to what it had read in an earlier operation"},
    {.name = "int-nonmonotonic-poll",
     .sentence = "the offsets of one poll only rise",
     .counts = "offset",
     .seen = Law::Seen::by_clients,
     .broken = "the polls of one operation went back in the log"},
    {.name = "key-order",
     .sentence =
         "on request: readers are given the records of each key in the order they were sent",
     .counts = "record",
     .judged = Law::Judged::on_request},
    {.name = "reset-skips-nothing",
     .sentence = "on request: auto.offset.reset puts no consumer that reads already behind records "
                 "that it was not given",
     .counts = "offset",
     .judged = Law::Judged::on_request},
    // -- Checked only in client histories (`odradek check`)
    {.name = "int-nonmonotonic-send",
     .sentence = "the records of one transaction are stored in the order they were sent",
     .seen = Law::Seen::by_clients,
     .judged = Law::Judged::in_histories,
     .broken = "one operation's messages are in the log in another order than sent"},
    {.name = "int-send-skip",
     .sentence = "no other records lie between those of one transaction",
     .seen = Law::Seen::by_clients,
     .judged = Law::Judged::in_histories,
     .broken = "others have written between the messages of one operation"},
    {.name = "G0",
     .sentence = "writes of transactions do not interleave",
     .seen = Law::Seen::by_clients,
     .judged = Law::Judged::in_histories,
     .broken = "operations have written in a circle: in each log another one is first"},
    {.name = "G1c",
     .sentence = "transactions do not read from each other in a circle",
     .seen = Law::Seen::by_clients,
     .judged = Law::Judged::in_histories,
     .broken =
         "operations have read each other's messages in a circle: each would have to be first"},
};

// Its place in the table.
struct LawId {
    std::size_t value{0};
};

// A name that is not declared above does not compile.
consteval LawId law(std::string_view name)
{
    for (std::size_t i = 0; i < std::size(laws); ++i)
        if (laws[i].name == name && laws[i].is_judged_in_runs())
            return {i};
    throw "no law of that name is declared";
}

}  // namespace odradek::kafka
