#include "model/base/record_bytes/message_schema.h"

#include <array>

#include <fmt/format.h>

#include "model/base/record_bytes/schema_reader.h"

namespace odradek::kafka {

namespace {

struct SchemaRow {
    int type;  // apiKey, or of the control record.
    char const* name;
    std::int16_t newest;
    char const* fields;  // See schema_reader.h.
};

constexpr std::array metadata_rows = {
    SchemaRow{0, "REGISTER_BROKER_RECORD", 4,
              "brokerId int32; isMigratingZkBroker bool 2+; incarnationId uuid; brokerEpoch int64;"
              "endPoints []{ name string; host string; port uint16; securityProtocol int16 };"
              "features []{ name string; minSupportedVersion int16; maxSupportedVersion int16 };"
              "rack string?; fenced bool; inControlledShutdown bool 1+; logDirs []uuid 3+ tag 0 [];"
              "cordonedLogDirs []uuid? 4+ tag 1 null"},
    SchemaRow{1, "UNREGISTER_BROKER_RECORD", 0, "brokerId int32; brokerEpoch int64"},
    SchemaRow{2, "TOPIC_RECORD", 0, "name string; topicId uuid"},
    SchemaRow{
        3, "PARTITION_RECORD", 2,
        "partitionId int32; topicId uuid; replicas []int32; isr []int32; removingReplicas []int32;"
        "addingReplicas []int32; leader int32; leaderRecoveryState int8 0+ tag 0 0;"
        "leaderEpoch int32; partitionEpoch int32; directories []uuid 1+;"
        "eligibleLeaderReplicas []int32? 2+ tag 1 null; lastKnownElr []int32? 2+ tag 2 null"},
    SchemaRow{4, "CONFIG_RECORD", 0,
              "resourceType int8; resourceName string; name string; value string?"},
    SchemaRow{
        5, "PARTITION_CHANGE_RECORD", 2,
        "partitionId int32; topicId uuid; isr []int32? 0+ tag 0 null; leader int32 0+ tag 1 -2;"
        "replicas []int32? 0+ tag 2 null; removingReplicas []int32? 0+ tag 3 null;"
        "addingReplicas []int32? 0+ tag 4 null; leaderRecoveryState int8 0+ tag 5 -1;"
        "directories []uuid? 1+ tag 8 null; eligibleLeaderReplicas []int32? 2+ tag 6 null;"
        "lastKnownElr []int32? 2+ tag 7 null"},
    SchemaRow{18, "ACCESS_CONTROL_ENTRY_RECORD", 0,
              "id uuid; resourceType int8; resourceName string; patternType int8; principal string;"
              "host string; operation int8; permissionType int8"},
    SchemaRow{7, "FENCE_BROKER_RECORD", 0, "id int32; epoch int64"},
    SchemaRow{8, "UNFENCE_BROKER_RECORD", 0, "id int32; epoch int64"},
    SchemaRow{9, "REMOVE_TOPIC_RECORD", 0, "topicId uuid"},
    SchemaRow{10, "DELEGATION_TOKEN_RECORD", 0,
              "owner string; requester string; renewers []string; issueTimestamp int64;"
              "maxTimestamp int64; expirationTimestamp int64; tokenId string"},
    SchemaRow{11, "USER_SCRAM_CREDENTIAL_RECORD", 0,
              "name string; mechanism int8; salt bytes; storedKey bytes; serverKey bytes;"
              "iterations int32"},
    SchemaRow{12, "FEATURE_LEVEL_RECORD", 0, "name string; featureLevel int16"},
    SchemaRow{14, "CLIENT_QUOTA_RECORD", 0,
              "entity []{ entityType string; entityName string? }; key string; value float64;"
              "remove bool"},
    SchemaRow{15, "PRODUCER_IDS_RECORD", 0,
              "brokerId int32; brokerEpoch int64; nextProducerId int64"},
    SchemaRow{19, "REMOVE_ACCESS_CONTROL_ENTRY_RECORD", 0, "id uuid"},
    SchemaRow{17, "BROKER_REGISTRATION_CHANGE_RECORD", 3,
              "brokerId int32; brokerEpoch int64; fenced int8 0+ tag 0 0;"
              "inControlledShutdown int8 1+ tag 1 0; logDirs []uuid 2+ tag 2 [];"
              "cordonedLogDirs []uuid? 3+ tag 3 null"},
    SchemaRow{20, "NO_OP_RECORD", 0, ""},
    SchemaRow{21, "ZK_MIGRATION_STATE_RECORD", 0, "zkMigrationState int8"},
    SchemaRow{22, "REMOVE_USER_SCRAM_CREDENTIAL_RECORD", 0, "name string; mechanism int8"},
    SchemaRow{23, "BEGIN_TRANSACTION_RECORD", 0, "name string? 0+ tag 0 null"},
    SchemaRow{24, "END_TRANSACTION_RECORD", 0, ""},
    SchemaRow{25, "ABORT_TRANSACTION_RECORD", 0, "reason string? 0+ tag 0 null"},
    SchemaRow{26, "REMOVE_DELEGATION_TOKEN_RECORD", 0, "tokenId string"},
    SchemaRow{27, "REGISTER_CONTROLLER_RECORD", 0,
              "controllerId int32; incarnationId uuid; zkMigrationReady bool;"
              "endPoints []{ name string; host string; port uint16; securityProtocol int16 };"
              "features []{ name string; minSupportedVersion int16; maxSupportedVersion int16 }"},
    SchemaRow{28, "CLEAR_ELR_RECORD", 0, "topicName string"},
    SchemaRow{29, "UNREGISTER_CONTROLLER_RECORD", 0, "controllerId int32"},
};

constexpr std::array control_rows = {
    SchemaRow{2, "LeaderChange", 1,
              "version int16; leaderId int32; voters []{ voterId int32; voterDirectoryId uuid 1+ };"
              "grantingVoters []{ voterId int32; voterDirectoryId uuid 1+ }"},
    SchemaRow{3, "SnapshotHeader", 0, "version int16; lastContainedLogTimestamp int64"},
    SchemaRow{4, "SnapshotFooter", 0, "version int16"},
    SchemaRow{5, "KRaftVersion", 0, "version int16; kRaftVersion int16"},
    SchemaRow{6, "KRaftVoters", 0,
              "version int16; voters []{ voterId int32; voterDirectoryId uuid;"
              "endpoints []{ name string; host string; port uint16 };"
              "kRaftVersionFeature { minSupportedVersion int16; maxSupportedVersion int16 } }"},
};

template <class Rows>
SchemaRow const* row_of(Rows const& rows, std::uint64_t type)
{
    for (SchemaRow const& row : rows)
        if (static_cast<std::uint64_t>(row.type) == type)
            return &row;
    return nullptr;
}

void read_fields(SchemaRow const& row, ByteReader& in, MessageInFile& message)
{
    if (message.version < 0 || message.version > row.newest) {
        in.fail(fmt::format("{} has unsupported version {}; the latest supported version is {}",
                            row.name, message.version, row.newest));
        return;
    }
    message.json = read_as_json(row.fields, in, {message.version, true});
    if (in.good() && in.left() != 0)
        in.fail(fmt::format("{} unexpected bytes after the record", in.left()));
}

}  // namespace

MessageInFile read_metadata_record(std::string_view value)
{
    MessageInFile message;
    ByteReader in(value);
    std::uint64_t const frame = in.unsigned_varint();
    std::uint64_t const type = in.unsigned_varint();
    std::uint64_t const version = in.unsigned_varint();
    SchemaRow const* const row = row_of(metadata_rows, type);
    if (in.good() && frame != 1)
        in.fail_at(0,
                   fmt::format("unsupported frame version {}; only version 1 is supported", frame));
    else if (in.good() && row == nullptr)
        in.fail_at(1, fmt::format("unknown metadata record type {}", type));
    else if (in.good() && version > 0x7fff)
        in.fail_at(2, fmt::format("invalid record version {}", version));
    if (in.good()) {
        message.type = row->name;
        message.version = static_cast<std::int16_t>(version);
        read_fields(*row, in, message);
    }
    message.problem = in.problem();
    return message;
}

MessageInFile read_control_record(ControlType type, std::string_view value)
{
    MessageInFile message;
    ByteReader in(value);
    SchemaRow const* const row = row_of(control_rows, static_cast<std::uint64_t>(type));
    if (row == nullptr) {
        in.fail(fmt::format("{} is not a KRaft control record", to_string(type)));
    } else {
        message.type = row->name;
        message.version = ByteReader(value).i16();  // Its first field.
        read_fields(*row, in, message);
    }
    message.problem = in.problem();
    return message;
}

}  // namespace odradek::kafka
