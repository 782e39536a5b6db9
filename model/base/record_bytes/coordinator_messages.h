// What coordinators write, read out of the bytes of a record: a key says of what type it is, a
// value has its version. Source: GroupCoordinatorRecordSerde, TransactionCoordinatorRecordSerde;
// the .json schemas under group-coordinator/ and transaction-coordinator/src/main/resources.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/base/record_bytes/byte_reader.h"

namespace odradek::kafka {

enum class CoordinatorTopic : std::uint8_t { consumer_offsets, transaction_state, share_state };

struct CoordinatorRecordInFile {
    // "1": the version of its key, by which Kafka knows it. -1: there are no bytes for it.
    std::int16_t type{-1};
    bool known{false};                 // A type that is read here.
    std::string key;                   // JSON objects.
    std::int16_t version{0};           // Of the value.
    std::optional<std::string> value;  // Nothing: a tombstone.
    std::optional<BytesProblem> problem;
};

CoordinatorRecordInFile read_coordinator_record(CoordinatorTopic topic, std::string_view key,
                                                std::optional<std::string_view> value);

}  // namespace odradek::kafka
