#include "model/base/record_bytes/coordinator_messages.h"

#include <algorithm>
#include <array>
#include <span>

#include <fmt/format.h>

#include "model/base/record_bytes/schema_reader.h"

namespace odradek::kafka {

namespace {

// Schemas are written as schema_reader.h says. Keys are never flexible.
struct CoordinatorRow {
    std::int16_t type;
    char const* key;
    char const* value;
    std::int16_t newest;
    std::int16_t flexible_since;
};

constexpr char const* offset_key_schema = "group string; topic string; partition int32";
constexpr char const* offset_value =
    "offset int64; leaderEpoch int32 3+; metadata string; commitTimestamp int64;"
    "expireTimestamp int64 1; topicId uuid 4+ tag 0 \"AAAAAAAAAAAAAAAAAAAAAA\"";
constexpr char const* group_key_schema = "groupId string";
constexpr char const* member_key = "groupId string; memberId string";
constexpr char const* assignment_epoch =
    "assignmentEpoch int32; assignmentTimestamp int64 0+ tag 0 0";
constexpr char const* assignment = "topicPartitions []{ topicId uuid; partitions []int32 }";

constexpr std::array group_rows = {
    CoordinatorRow{0, offset_key_schema, offset_value, 4, 4},
    CoordinatorRow{1, offset_key_schema, offset_value, 4, 4},
    CoordinatorRow{
        2, "group string",
        "protocolType string; generation int32; protocol string?; leader string?;"
        "currentStateTimestamp int64 2+; members []{ memberId string; groupInstanceId string? 3+;"
        "clientId string; clientHost string; rebalanceTimeout int32 1+; sessionTimeout int32;"
        "subscription subscription; assignment assignment }",
        4, 4},
    // KIP-848. A member that speaks its protocol has null for what it would be as a classic one.
    CoordinatorRow{3, group_key_schema, "epoch int32; metadataHash int64 0+ tag 0 0", 0, 0},
    CoordinatorRow{4, group_key_schema,
                   "topics []{ topicId uuid; topicName string; numPartitions int32;"
                   "partitionMetadata []{ partition int32; racks []string } }",
                   0, 0},
    CoordinatorRow{
        5, member_key,
        "instanceId string?; rackId string?; clientId string; clientHost string;"
        "subscribedTopicNames []string; subscribedTopicRegex string?; rebalanceTimeoutMs int32;"
        "serverAssignor string?; classicMemberMetadata ?{ sessionTimeoutMs int32;"
        "supportedProtocols []{ name string; metadata bytes } } 0+ tag 0 -",
        0, 0},
    CoordinatorRow{6, group_key_schema, assignment_epoch, 0, 0},
    CoordinatorRow{7, member_key, assignment, 0, 0},
    CoordinatorRow{8, member_key,
                   "memberEpoch int32; previousMemberEpoch int32; state int8;"
                   "assignedPartitions []{ topicId uuid; partitions []int32;"
                   "assignmentEpochs []int32? 0+ tag 0 [] };"
                   "partitionsPendingRevocation []{ topicId uuid; partitions []int32;"
                   "assignmentEpochs []int32? 0+ tag 0 [] }",
                   0, 0},
    CoordinatorRow{16, "groupId string; regularExpression string",
                   "topics []string; version int64; timestamp int64", 0, 0},
    // Share groups (KIP-932).
    CoordinatorRow{
        10, member_key,
        "rackId string?; clientId string; clientHost string; subscribedTopicNames []string", 0, 0},
    CoordinatorRow{11, group_key_schema, "epoch int32; metadataHash int64", 0, 0},
    CoordinatorRow{12, group_key_schema, assignment_epoch, 0, 0},
    CoordinatorRow{13, member_key, assignment, 0, 0},
    CoordinatorRow{14, member_key,
                   "memberEpoch int32; previousMemberEpoch int32; state int8;"
                   "assignedPartitions []{ topicId uuid; partitions []int32 }",
                   0, 0},
    CoordinatorRow{15, group_key_schema,
                   "initializingTopics []{ topicId uuid; topicName string; partitions []int32 };"
                   "initializedTopics []{ topicId uuid; topicName string; partitions []int32 };"
                   "deletingTopics []{ topicId uuid; topicName string }",
                   0, 0},
    // Streams groups (KIP-1071).
    CoordinatorRow{17, group_key_schema,
                   "epoch int32; metadataHash int64; validatedTopologyEpoch int32 0+ tag 0 -1;"
                   "lastAssignmentConfigs []?{ key string; value string } 0+ tag 1 []",
                   0, 0},
    CoordinatorRow{19, member_key,
                   "instanceId string?; rackId string?; clientId string; clientHost string;"
                   "rebalanceTimeoutMs int32; topologyEpoch int32; processId string;"
                   "userEndpoint ?{ host string; port uint16 };"
                   "clientTags []{ key string; value string }",
                   0, 0},
    CoordinatorRow{20, group_key_schema, assignment_epoch, 0, 0},
    CoordinatorRow{21, member_key,
                   "activeTasks []{ subtopologyId string; partitions []int32 };"
                   "standbyTasks []{ subtopologyId string; partitions []int32 };"
                   "warmupTasks []{ subtopologyId string; partitions []int32 }",
                   0, 0},
    CoordinatorRow{22, member_key,
                   "memberEpoch int32; previousMemberEpoch int32; state int8;"
                   "activeTasks []{ subtopologyId string; partitions []int32;"
                   "assignmentEpochs []int32? 0+ tag 0 [] };"
                   "standbyTasks []{ subtopologyId string; partitions []int32;"
                   "assignmentEpochs []int32? 0+ tag 0 [] };"
                   "warmupTasks []{ subtopologyId string; partitions []int32;"
                   "assignmentEpochs []int32? 0+ tag 0 [] };"
                   "activeTasksPendingRevocation []{ subtopologyId string; partitions []int32;"
                   "assignmentEpochs []int32? 0+ tag 0 [] };"
                   "standbyTasksPendingRevocation []{ subtopologyId string; partitions []int32;"
                   "assignmentEpochs []int32? 0+ tag 0 [] };"
                   "warmupTasksPendingRevocation []{ subtopologyId string; partitions []int32;"
                   "assignmentEpochs []int32? 0+ tag 0 [] }",
                   0, 0},
    CoordinatorRow{23, group_key_schema,
                   "epoch int32; subtopologies []{ subtopologyId string; sourceTopics []string;"
                   "sourceTopicRegex []string; stateChangelogTopics []{ name string;"
                   "partitions int32; replicationFactor int16;"
                   "topicConfigs []{ key string; value string } }; repartitionSinkTopics []string;"
                   "repartitionSourceTopics []{ name string; partitions int32;"
                   "replicationFactor int16; topicConfigs []{ key string; value string } };"
                   "copartitionGroups []{ sourceTopics []int16; sourceTopicRegex []int16;"
                   "repartitionSourceTopics []int16 } }",
                   0, 0},
};

constexpr std::array transaction_rows = {
    CoordinatorRow{
        0, "transactionalId string",
        "producerId int64; previousProducerId int64 1+ tag 0 -1; nextProducerId int64 1+ tag 1 -1;"
        "producerEpoch int16; nextProducerEpoch int16 1+ tag 3 -1; transactionTimeoutMs int32; "
        "transactionStatus int8;"
        "transactionPartitions []?{ topic string; partitionIds []int32 };"
        "transactionLastUpdateTimestampMs int64; transactionStartTimestampMs int64;"
        "clientTransactionVersion int16 1+ tag 2 0",
        1, 1},
};

constexpr char const* share_key_schema = "groupId string; topicId uuid; partition int32";
constexpr std::array share_state_rows = {
    CoordinatorRow{0, share_key_schema,
                   "snapshotEpoch int32; stateEpoch int32; leaderEpoch int32; startOffset int64;"
                   "deliveryCompleteCount int32 0+ tag 0 -1; createTimestamp int64;"
                   "writeTimestamp int64; stateBatches []{ firstOffset int64; lastOffset int64;"
                   "deliveryState int8; deliveryCount int16 }",
                   0, 0},
    CoordinatorRow{1, share_key_schema,
                   "snapshotEpoch int32; leaderEpoch int32; startOffset int64;"
                   "deliveryCompleteCount int32 0+ tag 0 -1; stateBatches []{ firstOffset int64;"
                   "lastOffset int64; deliveryState int8; deliveryCount int16 }",
                   0, 0},
};

}  // namespace

CoordinatorRecordInFile read_coordinator_record(CoordinatorTopic topic, std::string_view key,
                                                std::optional<std::string_view> value)
{
    CoordinatorRecordInFile record;
    ByteReader in(key);
    record.type = in.i16();
    std::span<CoordinatorRow const> rows = group_rows;
    if (topic == CoordinatorTopic::transaction_state)
        rows = transaction_rows;
    else if (topic == CoordinatorTopic::share_state)
        rows = share_state_rows;
    auto const row = std::find_if(rows.begin(), rows.end(), [&](CoordinatorRow const& one) {
        return one.type == record.type;
    });
    if (!in.good() || row == rows.end()) {
        record.problem = in.problem();
        return record;
    }
    record.known = true;
    record.key = read_as_json(row->key, in, {record.type, false});
    record.problem = in.problem();
    if (!value || record.problem)
        return record;
    ByteReader value_in(*value);
    record.version = value_in.i16();
    if (value_in.good() && (record.version < 0 || record.version > row->newest))
        value_in.fail_at(0,
                         fmt::format("unsupported version {}; the latest supported version is {}",
                                     record.version, row->newest));
    if (value_in.good())
        record.value = read_as_json(row->value, value_in,
                                    {record.version, record.version >= row->flexible_since});
    record.problem = value_in.problem();
    return record;
}

}  // namespace odradek::kafka
