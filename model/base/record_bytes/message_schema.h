// The records of the metadata log and the quorum's own, read by their schema. Source: the .json
// schemas under metadata/src/main/resources and clients/src/main/resources.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/base/record_bytes/byte_reader.h"
#include "model/base/record_bytes/control_record.h"

namespace odradek::kafka {

struct MessageInFile {
    std::string type;  // "REGISTER_BROKER_RECORD"
    std::int16_t version{0};
    std::string json;  // The data: an object.
    std::optional<BytesProblem> problem;
};

// The value of a record of the metadata log: a frame, then the message.
MessageInFile read_metadata_record(std::string_view value);

// The value of a control record of the quorum (leader change, snapshot header and footer,
// kraft.version, voters). Markers of transactions are no such messages.
MessageInFile read_control_record(ControlType type, std::string_view value);

}  // namespace odradek::kafka
