// Validates the records of a Produce request from an external client, and wraps their bytes in a
// RecordBatch. Source: ProduceRequest.validateRecords, LogValidator.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/protocol/errors.h"
#include "model/record/record.h"

namespace odradek::kafka {

struct ClientBatch {
    struct RecordError {
        std::int32_t index{0};
        std::string message;
    };

    BatchRef batch;  // Empty if there is an error.
    Error error{Error::none};
    std::optional<std::string> error_message;
    std::vector<RecordError> record_errors;
};

// Accepts any bytes. Subtracts the decompressed size from `decompression_budget`, and rejects a
// batch that exceeds it.
ClientBatch parse_client_batch(std::string bytes, std::int16_t produce_version,
                               std::uint64_t& decompression_budget);

}  // namespace odradek::kafka
