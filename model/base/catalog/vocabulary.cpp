#include "model/base/catalog/vocabulary.h"

#include <algorithm>

#include "model/base/catalog/laws.h"

namespace odradek::kafka {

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
        {"call-failed", "a call of a scripted client did not end as its step expects"},
        {"property-missing", "a property that is written in code was not checked"},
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
        {"scenario-in-doubt", "an entry of `doubts` concerns the run"},
        {"model-differs", "the run met a difference from Kafka that can hide a failure"},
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
