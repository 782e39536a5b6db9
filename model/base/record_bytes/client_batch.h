// Validates the records of a Produce request from an external client, and wraps their bytes in a
// RecordBatch. Source: ProduceRequest.validateRecords, UnifiedLog.analyzeAndValidateRecords,
// LogValidator.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/record/external_records.h"
#include "model/base/record/record.h"

namespace odradek::kafka {

struct ClientBatch {
    struct RecordError {
        std::int32_t index{0};
        std::string message;
    };

    BatchRef batch{};  // Empty if there is an error.
    Error error{Error::none};
    // Kafka sends a message only together with record errors.
    std::optional<std::string> error_message{};
    std::vector<RecordError> record_errors{};
    // Kafka finds the error during the append, so errors about leadership take precedence. The
    // response then has the log start offset, except with CORRUPT_MESSAGE and MESSAGE_TOO_LARGE.
    bool found_by_log{false};
    // Covers only keys and values, which a retry does not change. Empty for message sets.
    std::optional<std::uint64_t> contents_hash{};

    static ClientBatch log_error(Error code) { return {.error = code, .found_by_log = true}; }
};

// Accepts any bytes. Subtracts the decompressed size from `decompression_budget`, and rejects a
// batch that exceeds it.
ClientBatch parse_client_batch(std::string bytes, std::int16_t produce_version,
                               std::uint64_t& decompression_budget);

// The error and its messages if records of an external batch break the rules. `partition` has the
// form "topic-0".
ClientBatch describe_rejected_records(RecordBatch const& batch, RecordRules const& rules,
                                      std::string_view partition);

// One data batch from a segment file, with its offset and leader epoch. Empty if it is invalid.
BatchRef restore_client_batch(std::string bytes);

// Decompresses into `records` and charges the budget. Returns the rejection if that fails.
std::optional<ClientBatch> decompress_client_records(Codec codec, std::string_view bytes,
                                                     std::uint64_t& budget, std::string& records);

}  // namespace odradek::kafka
