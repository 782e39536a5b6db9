#include "model/catalog/vocabulary.h"

#include <algorithm>

#include "model/catalog/laws.h"

namespace odradek::kafka {

std::vector<Word> const& known_verbs()
{
    static std::vector<Word> const words{
        {"crash",
         "kills a server's process; its page cache stays. With `for` it starts again then"},
        {"restart",
         "starts a server again; one that runs is killed first, without a word to anybody"},
        {"clean-restart",
         "shuts a server down in order, which hands its partitions over, and starts "
         "it again; with `kafka` as that version"},
        {"rolling-restart",
         "restarts servers in order, one after the other, each when the one before "
         "it is back in sync; without a target all brokers; with `kafka` an "
         "upgrade"},
        {"shutdown", "shuts a process down in order. With `for` it starts again then"},
        {"pause", "a process stands still, as in a long garbage collection"},
        {"resume", "a paused process goes on"},
        {"power-loss", "a host loses power, and what was not flushed"},
        {"partition", "cuts the network between sides"},
        {"isolate", "cuts a process off from everybody else"},
        {"hold", "keeps messages back; they arrive in order when the step ends"},
        {"heal", "takes cuts, holds and bad links away"},
        {"link", "makes the network between some slow or lossy"},
        {"disk", "makes a disk slow, or lets it fail or lie now and then"},
        {"disk-full", "a disk has no room, or little"},
        {"disk-fail", "a disk or a log directory fails"},
        {"disk-wipe", "a host goes down and comes back with an empty disk"},
        {"disk-corrupt", "bits turn over on a disk"},
        {"clock", "sets a host's clock wrong"},
        {"kill-client", "kills a client's process"},
        {"create-topic", "an operator creates a topic"},
        {"elect-leaders", "an operator has leaders elected"},
        {"delete-topic", "an operator deletes a topic"},
        {"delete-records", "an operator deletes records"},
        {"add-partitions", "an operator adds partitions to a topic"},
        {"config", "an operator changes a configuration"},
        {"reassign", "an operator moves replicas"},
        {"update-features", "an operator changes a feature's level"},
        {"unregister-broker", "an operator has the controller forget a broker"},
        {"add-controller", "an operator makes a controller a voter"},
        {"remove-controller", "an operator takes a controller from the voters"},
        {"set-workload", "clients work at another rate, or there are more or fewer of them"},
        {"seek", "a consumer goes to another position"},
        {"bounce", "clients are closed and started again, one after the other"},
        {"reset-offsets", "an operator sets what a group has committed"},
        {"delete-offsets", "an operator deletes what a group has committed"},
        {"delete-group", "an operator deletes a group"},
        {"snapshot", "the story tells who leads and who is in sync"},
        {"note", "the story tells a text"},
        {"migrate", "an operator leads a cluster from ZooKeeper to KRaft, whole or by one step"},
        {"zk-expire-session", "a ZooKeeper session expires", false},
        {"add-broker", "a broker joins the cluster", false},
        {"decommission", "a broker leaves the cluster", false},
    };
    return words;
}

std::vector<Word> const& known_events()
{
    static std::vector<Word> const words{
        {"BrokerRegistered", "the controller has registered a broker"},
        {"BrokerFenced", "the controller has fenced a broker, or with ZooKeeper missed it"},
        {"BrokerUnfenced", "the controller has unfenced a broker"},
        {"LeaderElected", "a partition has a new leader"},
        {"UncleanLeaderElected", "a partition has a new leader from outside its ISR"},
        {"LeaderResigned", "a broker has stopped leading a partition"},
        {"BecameLeader", "a broker has learnt that it leads a partition"},
        {"BecameFollower", "a broker has learnt whom it follows"},
        {"IsrShrunk", "a replica has left a partition's ISR"},
        {"IsrExpanded", "a replica has joined a partition's ISR"},
        {"HighWatermarkAdvanced", "a leader's high watermark has moved"},
        {"LogTruncated", "a replica has cut off the end of its log"},
        {"LogCompacted", "a replica has compacted a stretch of its log"},
        {"LogRecovered", "a log was opened when its broker started"},
        {"AppendFailed", "the disk has refused an append to a log, or a part of it"},
        {"LogFlushed", "a log's recovery point moved: all before it is durable"},
        {"SegmentDeleted", "retention deleted a segment"},
        {"LogStartRaised", "a log starts later: records were deleted on request"},
        {"DeletionAsked", "an operator asks for records to be deleted"},
        {"RecordsDeleted", "an operator was told that records are deleted"},
        {"RecordsAppended", "a replica has appended records"},
        {"RecordsSent", "a batch has left a producer"},
        {"RecordsAcknowledged", "a producer has seen records acknowledged"},
        {"ProduceError", "a producer has seen an error"},
        {"RecordsConsumed", "a consumer has been given records"},
        {"OffsetReset", "a consumer has reset its position"},
        {"TopicCreated", "the controller has created a topic"},
        {"TopicDeleted", "the controller has deleted a topic"},
        {"ConfigChanged", "a dynamic configuration has changed"},
        {"FeatureChanged", "a feature has been finalized at another level"},
        {"BrokerUnregistered", "the controller has forgotten a broker"},
        {"VoteGranted", "a node of the metadata quorum has granted a vote or a pre-vote"},
        {"QuorumCandidacy", "a voter of the metadata quorum stands for leader"},
        {"QuorumLeaderElected", "the metadata quorum has a new leader"},
        {"QuorumLeaderResigned", "the leader of the metadata quorum has stepped down"},
        {"QuorumLeaderDeposed", "the leader of the metadata quorum has heard of a later epoch"},
        {"MetadataTruncated", "a node has cut off the end of its metadata log"},
        {"MetadataSnapshotWritten", "a node has written a snapshot of the metadata"},
        {"MetadataSnapshotLoaded", "a node has replaced its metadata by a snapshot"},
        {"ProcessCrashed", "a process has crashed"},
        {"ProcessStarted", "a process has started"},
        {"PowerLost", "a host has lost power"},
        {"LogDirectoryFailed", "a broker has lost one of its log directories"},
        {"ReplicaDeleted", "a broker has stopped hosting a replica: deleted, or moved away"},
        {"ProducerIdAllocated", "a producer has been given its id"},
        {"MetadataRefreshed", "a client has new metadata"},
        {"ClientThrottled", "a broker has told a client beyond its quota to wait"},
        {"ReassignmentStarted", "replicas of a partition are being moved"},
        {"ReassignmentCompleted", "replicas of a partition have been moved"},
        {"ReassignmentCancelled", "replicas of a partition are back where they were"},
        {"ProducerFenced", "a producer has been fenced by a newer one"},
        {"TransactionBegin", "a transaction has begun"},
        {"TransactionEnding", "an application commits or aborts a transaction"},
        {"TransactionCommitted", "an application was told that its transaction is committed"},
        {"TransactionAborted", "an application was told that its transaction is aborted"},
        {"TransactionUnknown", "an application was not told how its transaction ended"},
        {"TransactionStateChanged", "a coordinator has written a transaction's new state"},
        {"TransactionCompletedAfterFailover", "a new coordinator has completed a transaction"},
        {"CoordinatorLoaded", "a broker has become the coordinator of a partition"},
        {"GroupStateChanged", "a group is in another state"},
        {"RebalanceStarted", "members of a group are to come together"},
        {"GroupStable", "a group's members have their assignments"},
        {"TargetAssigned", "a coordinator has assigned a group's partitions anew (KIP-848)"},
        {"GroupMemberRemoved", "a coordinator does not count on a member any more (KIP-848)"},
        {"MembershipChanged", "a consumer is another kind of member of its group (KIP-848)"},
        {"OffsetCommitted", "a commit of a group counts"},
        {"OffsetsAcknowledged", "a consumer was told that its commit counts"},
        {"PartitionsAssigned", "a consumer has got its partitions"},
        {"PartitionsRevoked", "a consumer gives partitions back"},
        {"PartitionsLost", "a consumer has lost its partitions"},
        {"PositionFromCommitted", "a consumer goes on where its group has committed"},
        {"RecordsProcessed", "an application has worked on records"},
        {"OffsetDeleted", "a group's committed offset was deleted on request"},
        {"OffsetExpired", "a group's committed offset has expired"},
        {"PositionSought", "an application has sought to another position"},
        {"TruncationDetected", "a consumer has found that the log is not what it has read"},
        {"RecordsTransformed", "an application sends what it has made of records"},
        {"OffsetsInTransaction", "offsets of a group are part of a transaction"},
        {"StaleControllerEpoch", "a stale controller has been fenced", false},
    };
    return words;
}

std::vector<Word> const& known_event_fields()
{
    static std::vector<Word> const words{
        {"topic", "a topic's name"},
        {"partition", "a partition's number"},
        {"broker", "a broker's id"},
        {"leader", "the leader's id"},
        {"epoch", "the leader epoch"},
        {"error", "Kafka's name of an error: NOT_ENOUGH_REPLICAS"},
        {"client", "a client: payments[0]"},
        {"reason", "why it happened"},
        {"transactionalId", "the name of a producer's transactions"},
        {"result", "commit or abort"},
        {"group", "a consumer group"},
        {"generation", "the number of a group's generation"},
        {"state", "the state that a group, a member or a transaction is in now: Stable"},
        {"key", "the key of a configuration, or the name of a feature"},
        {"value", "its value; empty: removed"},
    };
    return words;
}

std::vector<MetricWord> const& known_metrics()
{
    static std::vector<MetricWord> const words{
        {"partition.isr", "how many replicas are in sync"},
        {"partition.leader", "the leader's id; -1: none"},
        {"partition.high-watermark", "the high watermark"},
        {"partition.log-end", "the leader's log end"},
        {"partition.leaderless.time", "how long a partition had no leader", true},
        {"partition.under-min-isr.time",
         "how long a partition had fewer replicas in sync than min.insync.replicas", true},
        {"partition.unwritable.time",
         "how long a write with acks=all to a partition would not have been answered", true},
        {"brokers.alive", "how many brokers are registered and not fenced"},
        {"produce.ack.latency", "from send() to acknowledgement", true},
        {"produce.records.acked", "how many records were acknowledged"},
        {"produce.records.failed", "how many records were refused for certain"},
        {"produce.records.unknown", "how many records may be written or not"},
        {"consume.latency", "from a record's timestamp to the poll() that returned it", true},
        {"consumer.lag", "how many records a consumer is behind"},
        {"group.rebalances", "how often a group has come together"},
        {"group.rebalance.time", "the longest rebalance of a group", true},
        {"group.partitions.moved", "how often a partition went from one member to another"},
        {"group.idle.time",
         "how long partitions of a group had no consumer, added up over all of them", true},
        {"group.records.repeated", "how many records a group has worked on again"},
        {"client.throttle.time",
         "how long brokers made clients wait that were beyond a quota, added up", true},
        {"transaction.open.time", "how long a transaction was open, up to its last marker", true},
    };
    return words;
}

std::vector<Word> const& known_metric_labels()
{
    static std::vector<Word> const words{
        {"topic", "a topic's name"},       {"partition", "a partition's number"},
        {"broker", "a broker's id"},       {"client", "a client: payments[0]"},
        {"workload", "a workload's name"}, {"group", "a consumer group"},
    };
    return words;
}

namespace {

std::vector<Word> laws_seen(Law::Seen seen)
{
    std::vector<Word> words;
    for (Law const& law : laws)
        if (law.seen == seen)
            words.push_back({law.name, law.sentence, law.is_judged_in_runs()});
    return words;
}

}  // namespace

std::vector<Word> const& known_invariants()
{
    static std::vector<Word> const words = laws_seen(Law::Seen::inside);
    return words;
}

std::vector<Word> const& known_anomalies()
{
    static std::vector<Word> const words = laws_seen(Law::Seen::by_clients);
    return words;
}

std::vector<Word> const& known_notices()
{
    static std::vector<Word> const words{
        {"topic-not-created", "a topic of the scenario was never created"},
        {"step-refused",
         "Kafka has refused what a step of the timeline asked for, or not answered"},
        {"step-met-nobody", "a step was about somebody who was not there"},
        {"step-unfinished", "a restart, shutdown, migration or reassignment did not finish"},
        {"nothing-acknowledged", "no record of a producer was acknowledged"},
        {"nothing-received", "a consumer got none of the records in its topics"},
    };
    return words;
}

std::vector<Word> const& known_final_states()
{
    static std::vector<Word> const words{
        {"all-partitions-online", "every partition has a leader"},
        {"isr-full", "every replica is in sync"},
        {"reassignments-complete", "no replica is being moved"},
        {"preferred-leaders", "every partition is led by its first replica"},
        {"replicas-identical", "all replicas of a partition are equal"},
        {"controller-present", "there is an active controller"},
        {"groups-stable", "every group is stable, and every partition has its owner"},
        {"lag-zero", "every group has read everything"},
        {"no-hanging-transactions", "no transaction is open"},
    };
    return words;
}

std::vector<Word> const& known_features()
{
    static std::vector<Word> const words{
        {"eligible.leader.replicas.version",
         "1: replicas outside the ISR that are safe to elect (KIP-966); the default from 4.1 on"},
        {"metadata.version", "the metadata format: \"3.6-IV0\"; else the latest of run.kafka"},
        {"kraft.version", "1: dynamic voters (KIP-853); 0: as configured"},
        {"transaction.version",
         "2: each transaction has an epoch of its own (KIP-890), the default from 4.0 on"},
        {"group.version", "1: consumer groups of KIP-848, the default from 4.0 on"},
        {"share.version", "1: share groups (KIP-932)", false},
        {"streams.version", "1: streams groups (KIP-1071)", false},
    };
    return words;
}

Word const* find_word(std::vector<Word> const& words, std::string_view name)
{
    auto const found =
        std::find_if(words.begin(), words.end(), [&](Word const& w) { return w.name == name; });
    return found == words.end() ? nullptr : &*found;
}

std::vector<std::string_view> names_of(std::vector<Word> const& words, bool simulated_only)
{
    std::vector<std::string_view> names;
    for (Word const& word : words) {
        if (word.simulated || !simulated_only)
            names.push_back(word.name);
    }
    return names;
}

}  // namespace odradek::kafka
