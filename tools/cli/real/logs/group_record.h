// Decodes committed offsets and group generations from records of __consumer_offsets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/base/record/record.h"
#include "model/kafka/group/offset_store.h"

namespace odradek::cli {

inline constexpr char const* group_log_name = "__consumer_offsets";

struct GroupRecord {
    std::string group;
    // Of a partition: what is committed, or nothing any more.
    std::optional<kafka::GroupPartition> partition;
    std::optional<kafka::OffsetAndMetadata> committed;
    // Of the group itself; neither: it is forgotten.
    std::optional<std::int32_t> generation;  // Of the classic protocol,
    std::optional<std::int32_t> epoch;       // or of KIP-848.
};

// Nothing: it is another one (members, assignments), or cannot be read.
std::optional<GroupRecord> read_group_record(kafka::KeyAndValue const& record);

}  // namespace odradek::cli
