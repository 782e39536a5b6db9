#include "model/base/catalog/vocabulary.h"

#include <algorithm>

#include "model/base/catalog/laws.h"

namespace odradek::kafka {

std::vector<Word> const& known_events()
{
    static std::vector<Word> const words{
        {"BrokerRegistered", "the controller has registered a broker"},
        {"BrokerFenced",
         "the controller has fenced a broker or, in ZooKeeper mode, detected its failure"},
        {"BrokerUnfenced", "the controller has unfenced a broker"},
        {"LeaderElected", "a partition has a new leader"},
        {"UncleanLeaderElected", "a partition has a new leader from outside its ISR"},
        {"LeaderResigned", "a broker has stopped leading a partition"},
        {"BecameLeader", "a broker has become the leader of a partition"},
        {"BecameFollower", "a broker has become a follower of a partition"},
        {"IsrShrunk", "a replica has left a partition's ISR"},
        {"IsrExpanded", "a replica has joined a partition's ISR"},
        {"HighWatermarkAdvanced", "a leader's high watermark has advanced"},
        {"LogTruncated", "a replica has truncated its log"},
        {"LogCompacted", "a replica has compacted a range of its log"},
        {"LogRecovered", "a broker has loaded a log at startup"},
        {"AppendFailed", "an append has failed, completely or partially, with a disk error"},
        {"LogFlushed", "a flush has advanced a log's recovery point"},
        {"SegmentDeleted", "retention has deleted a segment"},
        {"LogStartRaised", "a log start offset has advanced by DeleteRecords or tiered storage"},
        {"RemoteCopyStarted", "a leader has started to upload a segment"},
        {"RemoteSegmentStored", "the remote store has received a segment"},
        {"RemoteCopyFailed", "an upload has failed or was interrupted"},
        {"RemoteSegmentExpired", "a leader has decided to delete a remote segment"},
        {"RemoteSegmentDeleted", "the remote store has deleted a segment"},
        {"LocalSegmentDeleted", "local retention has deleted a segment of a tiered replica"},
        {"ReplicaRebuildStarted", "a follower has emptied its log to skip the remote records"},
        {"ReplicaRebuildFailed", "a follower has failed to rebuild its state from remote storage"},
        {"ReplicaRebuilt", "a follower has rebuilt its state from remote storage"},
        {"RemoteReadServed", "a broker has served a fetch from remote storage"},
        {"RemoteReadTimedOut", "a remote read has exceeded remote.fetch.max.wait.ms"},
        {"DeletionAsked", "an operator has sent a DeleteRecords request"},
        {"RecordsDeleted", "a DeleteRecords request has succeeded"},
        {"RecordsAppended", "a replica has appended records"},
        {"RecordsSent", "a producer has sent a batch"},
        {"RecordsAcknowledged", "a producer has received an acknowledgement"},
        {"ProduceError", "a producer has received an error"},
        {"RecordsConsumed", "a consumer has received records"},
        {"OffsetReset", "a consumer has reset its position"},
        {"TopicCreated", "the controller has created a topic"},
        {"TopicDeleted", "the controller has deleted a topic"},
        {"ConfigChanged", "a dynamic configuration has changed"},
        {"FeatureChanged", "the finalized level of a feature has changed"},
        {"BrokerUnregistered", "the controller has unregistered a broker"},
        {"VoteGranted", "a node of the metadata quorum has granted a vote or a pre-vote"},
        {"QuorumCandidacy", "a voter of the metadata quorum has become a candidate"},
        {"QuorumLeaderElected", "the metadata quorum has a new leader"},
        {"QuorumLeaderResigned", "the leader of the metadata quorum has stepped down"},
        {"QuorumLeaderDeposed", "the leader of the metadata quorum has discovered a higher epoch"},
        {"MetadataTruncated", "a node has truncated its metadata log"},
        {"MetadataSnapshotWritten", "a node has written a metadata snapshot"},
        {"MetadataSnapshotLoaded", "a node has loaded a metadata snapshot"},
        {"ProcessCrashed", "a process has crashed"},
        {"ProcessStarted", "a process has started"},
        {"PowerLost", "a host has lost power"},
        {"LogDirectoryFailed", "one of a broker's log directories has failed"},
        {"ReplicaMoveChanged",
         "a move between log directories has a new `state`: Started, Resumed, Queued, Accepted, "
         "Completed, Recovered, Cancelled or Failed"},
        {"ReplicaDeleted", "a broker has removed a replica after a topic deletion or reassignment"},
        {"ProducerIdAllocated", "a producer has received a producer id"},
        {"MetadataRefreshed", "a client has refreshed its metadata"},
        {"ClientThrottled", "a broker has throttled a client that exceeded its quota"},
        {"ReassignmentStarted", "a partition reassignment has started"},
        {"ReassignmentCompleted", "a partition reassignment has completed"},
        {"ReassignmentCancelled", "a partition reassignment has been cancelled"},
        {"ProducerFenced", "a producer has been fenced by a newer one"},
        {"TransactionBegin", "a transaction has begun"},
        {"TransactionEnding", "an application has started to commit or abort a transaction"},
        {"TransactionCommitted",
         "an application has received confirmation that its transaction committed"},
        {"TransactionAborted",
         "an application has received confirmation that its transaction aborted"},
        {"TransactionUnknown",
         "a transaction has ended with an outcome that is unknown to the application"},
        {"TransactionStateChanged", "a coordinator has written a transaction's new state"},
        {"TransactionCompletedAfterFailover", "a new coordinator has completed a transaction"},
        {"CoordinatorLoaded", "a coordinator has loaded a partition of its internal topic"},
        {"GroupStateChanged", "a group's state has changed"},
        {"RebalanceStarted", "a group has started a rebalance"},
        {"GroupStable", "a group has completed a rebalance and is stable"},
        {"TargetAssigned", "a coordinator has computed a new target assignment (KIP-848)"},
        {"GroupMemberRemoved", "a coordinator has removed a member from a group (KIP-848)"},
        {"MembershipChanged", "a consumer's membership state has changed (KIP-848)"},
        {"OffsetCommitted", "a coordinator has applied an offset commit"},
        {"OffsetsAcknowledged", "a consumer has received the acknowledgement of an offset commit"},
        {"ShareRecordsDelivered", "a share consumer's poll() has returned a range of records"},
        {"ShareAcknowledgementCompleted",
         "a share consumer's acknowledgement of a range of records has succeeded or failed"},
        {"SharePartitionChanged", "a leader has changed a share partition, for a `reason` such as "
                                  "loaded, acquired, writing, lock_expired or window_full"},
        {"ShareStateStored", "a share coordinator has stored or loaded a share partition's state"},
        {"PartitionsAssigned", "a consumer has been assigned partitions"},
        {"PartitionsRevoked", "a consumer has revoked partitions"},
        {"PartitionsLost", "a consumer has lost its partitions"},
        {"PositionFromCommitted", "a consumer has resumed from its group's committed offset"},
        {"RecordsProcessed", "an application has processed records"},
        {"OffsetDeleted", "an operator has deleted a group's committed offset"},
        {"OffsetExpired", "a group's committed offset has expired"},
        {"PositionSought", "an application has called seek()"},
        {"TruncationDetected", "a consumer has detected log truncation"},
        {"RecordsTransformed", "an application has transformed input records and sent the output"},
        {"OffsetsInTransaction", "a producer has added consumer offsets to a transaction"},
        {"RequestReceived", "a broker has started to process a request of an external client"},
        {"ResponseSent", "a broker has responded to an external client"},
        {"ServiceRequestReceived", "a service or program has received bytes from a client"},
        {"ServiceResponseSent", "a service or program has begun to respond to a client"},
        {"StaleControllerEpoch", "a stale controller has been fenced", false},
    };
    return words;
}

std::vector<Word> const& known_event_fields()
{
    static std::vector<Word> const words{
        {"topic", "the topic name"},
        {"partition", "the partition number"},
        {"broker", "the broker id"},
        {"leader", "the broker id of the leader"},
        {"epoch", "the leader epoch"},
        {"error", "a Kafka error name, such as NOT_ENOUGH_REPLICAS"},
        {"client", "a client name, such as payments[0]"},
        {"reason", "the reason for the event"},
        {"transactionalId", "the producer's transactional.id"},
        {"result", "the transaction result: commit or abort"},
        {"group", "the consumer group id"},
        {"generation", "the group generation"},
        {"state", "the new state of the group, member or transaction, such as Stable"},
        {"key", "the configuration key or feature name"},
        {"value", "the new value, or empty if the key was removed"},
        {"api", "the Kafka API of an external request, such as EndTxn"},
        {"offsets", "the offsets of a share consumer's records, such as 7 or \"5-9\""},
        {"deliveryCount", "the delivery count of a share consumer's records"},
        {"clientId", "the client.id of an external request"},
        {"service", "the name of the service or program that received a request"},
        {"contains", "text in the request to a service or program, in any case"},
    };
    return words;
}

bool is_request_event(std::string_view event)
{
    return event == "RequestReceived" || event == "ResponseSent" ||
           event == "ServiceRequestReceived" || event == "ServiceResponseSent";
}

std::vector<Word> const& known_apis()
{
    static std::vector<Word> const words{
        {"Produce", {}},
        {"Fetch", {}},
        {"ListOffsets", {}},
        {"Metadata", {}},
        {"OffsetCommit", {}},
        {"OffsetFetch", {}},
        {"FindCoordinator", {}},
        {"JoinGroup", {}},
        {"Heartbeat", {}},
        {"LeaveGroup", {}},
        {"SyncGroup", {}},
        {"DescribeGroups", {}},
        {"ListGroups", {}},
        {"ApiVersions", {}},
        {"CreateTopics", {}},
        {"DeleteTopics", {}},
        {"DeleteRecords", {}},
        {"InitProducerId", {}},
        {"OffsetForLeaderEpoch", {}},
        {"AddPartitionsToTxn", {}},
        {"AddOffsetsToTxn", {}},
        {"EndTxn", {}},
        {"TxnOffsetCommit", {}},
        {"DescribeConfigs", {}},
        {"AlterConfigs", {}},
        {"DescribeLogDirs", {}},
        {"CreatePartitions", {}},
        {"DeleteGroups", {}},
        {"ElectLeaders", {}},
        {"IncrementalAlterConfigs", {}},
        {"AlterPartitionReassignments", {}},
        {"ListPartitionReassignments", {}},
        {"OffsetDelete", {}},
        {"DescribeClientQuotas", {}},
        {"AlterClientQuotas", {}},
        {"DescribeQuorum", {}},
        {"UpdateFeatures", {}},
        {"DescribeCluster", {}},
        {"DescribeProducers", {}},
        {"UnregisterBroker", {}},
        {"DescribeTransactions", {}},
        {"ListTransactions", {}},
        {"ConsumerGroupHeartbeat", {}},
        {"ConsumerGroupDescribe", {}},
        {"ListConfigResources", {}},
        {"DescribeTopicPartitions", {}},
        {"AddRaftVoter", {}},
        {"RemoveRaftVoter", {}},
        {"AlterReplicaLogDirs", {}},
        {"ShareGroupHeartbeat", {}},
        {"ShareGroupDescribe", {}},
        {"ShareFetch", {}},
        {"ShareAcknowledge", {}},
        {"DescribeShareGroupOffsets", {}},
        {"AlterShareGroupOffsets", {}},
        {"DeleteShareGroupOffsets", {}},
        {"SaslHandshake", {}},
        {"SaslAuthenticate", {}},
        {"DescribeAcls", {}},
        {"CreateAcls", {}},
        {"DeleteAcls", {}},
        {"DescribeUserScramCredentials", {}},
        {"AlterUserScramCredentials", {}},
        {"WriteTxnMarkers", {}},
        {"CreateDelegationToken", {}},
        {"RenewDelegationToken", {}},
        {"ExpireDelegationToken", {}},
        {"DescribeDelegationToken", {}},
        {"StreamsGroupHeartbeat", {}},
        {"StreamsGroupDescribe", {}},
    };
    return words;
}

std::vector<MetricWord> const& known_metrics()
{
    static std::vector<MetricWord> const words{
        {"partition.isr", "the number of in-sync replicas"},
        {"partition.leader", "the broker id of the leader, or -1 if there is no leader"},
        {"partition.high-watermark", "the high watermark"},
        {"partition.log-end", "the leader's log end offset"},
        {"partition.leaderless.time", "how long a partition had no leader", true},
        {"partition.under-min-isr.time",
         "how long a partition's ISR was smaller than min.insync.replicas", true},
        {"partition.unwritable.time",
         "how long a partition was unavailable for writes with acks=all", true},
        {"partition.single-failure.time",
         "how long a partition was unwritable because it cannot tolerate one missing replica",
         true},
        {"brokers.alive", "the number of registered, unfenced brokers"},
        {"quorum.voters", "the number of voters in the metadata quorum"},
        {"directory.replicas", "the number of replicas in log directories"},
        {"directory.log.bytes", "the size of the logs in log directories, including future logs"},
        {"directory.disk.bytes", "the space used on a log directory's disk, or on the fullest"},
        {"directory.moves", "the number of completed replica moves into log directories"},
        {"directory.move.time", "the duration of the longest move into a log directory", true},
        {"produce.ack.latency", "the time from send() to the acknowledgement", true},
        {"produce.records.acked", "the number of acknowledged records"},
        {"produce.records.failed", "the number of records whose send definitely failed"},
        {"produce.records.unknown", "the number of records whose send had an unknown outcome"},
        {"consume.latency", "the time from a record's timestamp to the poll() that returned it",
         true},
        {"consumer.lag", "the records that poll() has not returned yet"},
        {"consumer.backlog", "the records that are not processed yet, including polled ones"},
        {"group.rebalances", "the number of rebalances of a group"},
        {"group.rebalance.time", "the duration of a group's longest rebalance", true},
        {"group.partitions.moved", "the number of times a partition moved between group members"},
        {"group.idle.time",
         "how long a group's partitions had no consumer, summed over all partitions", true},
        {"group.records.repeated", "the number of records that a group reprocessed"},
        {"tiered.log-start", "the log start offset of a tiered partition"},
        {"tiered.local-start", "the first offset that a replica serves from its own disk"},
        {"tiered.highest-remote-offset", "the last offset that a replica counts as uploaded"},
        {"tiered.max-timestamp-offset", "the result of ListOffsets for the largest timestamp"},
        {"tiered.local.bytes", "the size of the local segments of tiered partitions"},
        {"tiered.local.segments", "the number of local segments of tiered partitions"},
        {"tiered.remote.bytes", "the size of the segments in the remote store"},
        {"tiered.remote.segments", "the number of segments in the remote store"},
        {"tiered.copy-lag.bytes", "the size of the closed segments that are not uploaded yet"},
        {"tiered.copy-lag.segments", "the number of closed segments that are not uploaded yet"},
        {"tiered.uploads", "the number of segments that were uploaded"},
        {"tiered.uploads.failed", "the number of uploads that failed"},
        {"tiered.reads", "the number of successful remote reads"},
        {"tiered.reads.bytes", "the number of bytes that remote reads returned"},
        {"tiered.reads.failed", "the number of remote reads that failed or timed out"},
        {"tiered.rebuild.records",
         "the number of records that rebuilt replicas fetched before they joined the ISR"},
        {"tiered.rebuild.time", "the longest time that a rebuilt replica took to join the ISR",
         true},
        {"share.deliveries", "the number of records that share consumers received, with repeats"},
        {"share.redeliveries", "the number of times that a share group received a record again"},
        {"share.delivery-count", "the highest delivery count that a share consumer saw"},
        {"share.records.accepted", "the number of records that a share group accepted"},
        {"share.records.rejected", "the number of records that a share group rejected"},
        {"share.records.exhausted", "the number of records archived at the delivery limit"},
        {"share.acknowledgements.failed", "the number of record acknowledgements that failed"},
        {"share.dead-letters", "the number of records in a share group's dead-letter topic"},
        {"share.lag", "the lag of a share group, as kafka-share-groups reports it"},
        {"share.start-offset", "the stored start offset of a share partition"},
        {"share.commit.time", "the longest time from an acknowledgement to its outcome", true},
        {"share.pause.time", "the longest time between two deliveries of a share partition", true},
        {"share.window.full.time", "how long a share partition's full window blocked fetches",
         true},
        {"client.throttle.time",
         "the total time that brokers throttled clients for exceeding a quota", true},
        {"transaction.open.time", "the time from the start of a transaction to its last marker",
         true},
    };
    return words;
}

std::vector<Word> const& known_metric_labels()
{
    static std::vector<Word> const words{
        {"topic", "the topic name"},
        {"partition", "the partition number"},
        {"broker", "the broker id"},
        {"client", "a client name, such as payments[0]"},
        {"workload", "the workload name"},
        {"group", "the consumer group id"},
        {"directory", "the index in log.dirs"},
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
        {"topic-not-created", "a topic in the scenario was never created"},
        {"step-refused", "the request of a timeline step was rejected or received no response"},
        {"step-met-nobody", "a timeline step matched no process, or no request"},
        {"step-unfinished", "a restart, shutdown, migration or reassignment did not finish"},
        {"nothing-acknowledged", "none of a producer's records were acknowledged"},
        {"share-group-idle", "a share group was idle with records left, too briefly for a verdict"},
        {"nothing-received", "a consumer received none of the records in its topics"},
        {"workload-not-started", "no client of a workload started, or a producer sent no record"},
        {"not-recovered", "the cluster or its clients had not recovered at the end of the run"},
        {"nothing-checked",
         "a bound, a final state, a property or a named invariant had nothing to check"},
        {"property-undecided", "the run ended while the deadline of a property was running"},
        {"tls-unconfirmed", "a real client either shut down or rejected the TLS certificate"},
    };
    return words;
}

std::vector<Word> const& known_final_states()
{
    static std::vector<Word> const words{
        {"all-partitions-online", "every partition has a leader"},
        {"isr-full", "every replica is in sync"},
        {"reassignments-complete", "no reassignment is in progress"},
        {"preferred-leaders", "every partition is led by its preferred replica"},
        {"replicas-identical", "all replicas of each partition have the same log"},
        {"controller-present", "there is an active controller"},
        {"groups-stable", "every group is stable and each of its partitions has an owner"},
        {"lag-zero", "every consumer group has zero lag"},
        {"no-hanging-transactions", "no transaction is open"},
    };
    return words;
}

std::vector<Word> const& known_features()
{
    static std::vector<Word> const words{
        {"eligible.leader.replicas.version",
         "level 1 enables eligible leader replicas (KIP-966) and is the default since Kafka 4.1"},
        {"metadata.version", "the metadata version, such as \"3.6-IV0\"; defaults to the latest "
                             "that run.kafka supports"},
        {"kraft.version",
         "level 1 enables dynamic voters (KIP-853); level 0 uses a static voter set"},
        {"transaction.version", "level 2 bumps the producer epoch for every transaction (KIP-890) "
                                "and is the default since Kafka 4.0"},
        {"group.version",
         "level 1 enables the KIP-848 consumer protocol and is the default since Kafka 4.0"},
        {"share.version", "level 1 enables share groups (KIP-932) and is the default since Kafka "
                          "4.2; level 2 adds dead-letter topics and is the default since 4.4"},
        {"streams.version", "level 1 enables streams groups (KIP-1071)", false},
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
